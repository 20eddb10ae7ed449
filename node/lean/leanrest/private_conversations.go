package leanrest

import (
	"net/http"

	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/shard/state"
)

// isAnonymous reports whether a request accesses conversations with only the app key, and so is not a member of any.
// The other routes that accept the app key authenticate a user with a signature or a session, and check that user's
// membership.
func (q *request) isAnonymous() bool {
	if q.role == leansign.Master {
		return false
	}
	return q.route.need == needOpen || q.route.anonymous && auth.KeyIsPublic(q.app.Settings)
}

// hides reports whether a conversation with exposure e must appear nonexistent to this request.
func (q *request) hides(e state.Exposure) bool { return e == state.ExposurePrivate && q.isAnonymous() }

// checkExposure keeps a public app key from changing a conversation of the native protocol, and
// from listing its members.
func (q *request) checkExposure(e state.Exposure) error {
	if e == state.ExposureFull || !q.isAnonymous() || !auth.KeyIsPublic(q.app.Settings) {
		return nil
	}
	return &failure{status: http.StatusForbidden, code: codeForbidden, text: "the conversation was created through the native protocol: this request needs the master key"}
}
