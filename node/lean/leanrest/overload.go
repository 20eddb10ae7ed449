package leanrest

import (
	"strings"
	"time"

	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/wire"
)

// overloadPatience is how long a request waits for its turn before it gets 429, which the SDKs do not retry.
const overloadPatience = 3 * time.Second

// awaitTurn takes the request's permit from the node's admission controller. The permit may be nil.
// Clients are told apart by address, because finding their account is work too.
func (q *request) awaitTurn() (*admission.Permit, error) {
	if q.route.need == needNothing || q.actor.Kind == audit.Operator {
		return nil, nil // a nil permit is valid
	}
	r := admission.Request{App: q.app.ID, Class: admission.Messages, Patience: overloadPatience}
	if q.role != leansign.Master {
		r.User = wire.UserID("REST client " + from(q.http))
	}
	switch {
	case isBatch(q.http.URL.Path), strings.HasPrefix(q.route.path, "/1.1/scan/"):
		r.Class = admission.Bulk
	case q.route.method == get:
		r.Class = admission.Reads
	case strings.HasSuffix(q.route.path, "/{id}/messages"):
		r.Conversation = q.http.PathValue("id")
	}
	permit, err := q.door.admission.Admit(q.ctx(), r)
	return permit, limitFailure(err, codeTooMany)
}
