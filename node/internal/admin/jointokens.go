package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/node/internal/certs"
	"github.com/quorate/quorate/node/internal/httpjson"
	"github.com/quorate/quorate/node/internal/join"
	"github.com/quorate/quorate/wire"
)

// maxJoinTokenTTL bounds how long a join token is valid.
const maxJoinTokenTTL = 7 * 24 * time.Hour

// JoinTokens creates the tokens with which new nodes join.
type JoinTokens struct {
	self  wire.NodeID
	certs *certs.Manager
	joins *join.Service
}

// NewJoinTokens returns the handler.
func NewJoinTokens(self wire.NodeID, certificates *certs.Manager, joins *join.Service) *JoinTokens {
	return &JoinTokens{self: self, certs: certificates, joins: joins}
}

func (h *JoinTokens) create(rw http.ResponseWriter, r *http.Request) {
	var request adminapi.JoinToken
	if !httpjson.Read(rw, r, &request) {
		return
	}
	if request.Seconds < 1 || request.Seconds > int64(maxJoinTokenTTL/time.Second) {
		httpjson.Error(rw, http.StatusBadRequest, errors.New("a join token must be valid for at least a second and at most a week (\"seconds\")"))
		return
	}
	if err := adminapi.CheckRole(request.Role); err != nil {
		httpjson.Error(rw, http.StatusBadRequest, err)
		return
	}
	ca := h.certs.CA()
	if ca == nil {
		unavailable(rw, fmt.Errorf("node %s does not have the key of the cluster's CA: set tls.authority to its file, and restart the node", h.self))
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), changeTimeout)
	defer cancel()
	create := h.joins.CreateToken
	if request.Role == adminapi.RoleEdge {
		create = h.joins.CreateEdgeToken
	}
	token, err := create(ctx, time.Duration(request.Seconds)*time.Second)
	if refused, ok := errors.AsType[*cluster.RefusedError](err); ok && refused.Refusal == cluster.RefusedConflict {
		httpjson.Error(rw, http.StatusConflict, errors.New(refused.Text))
		return
	}
	if err != nil {
		unavailable(rw, err)
		return
	}
	token.Authority = ca.Fingerprint()
	httpjson.Write(rw, http.StatusOK, adminapi.JoinToken{Seconds: request.Seconds, Token: token.Text(), Role: cmp.Or(request.Role, adminapi.RoleStorage)})
}
