package leanrest

import (
	"errors"
	"net/http"
	"strings"

	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/wire"
)

// codeAppQuota is LeanCloud's "Quota exceeded".
const codeAppQuota = 140

// checkLimits applies the limits that a user has across all protocols, and the app's storage quota.
func (q *request) checkLimits() (err error) {
	limits := frontend.LimitsOf(q.host, q.app.ID)
	if limits == nil {
		return nil
	}
	use := frontend.Use{Class: ratelimit.Writes, Amount: 1, Stores: q.route.stores()}
	switch {
	case q.route.method == get:
		use.Class = ratelimit.Reads
	case q.route.createsConversation():
		use.Class = ratelimit.Conversations
	}
	if q.role != leansign.Master && limits.Settings().PerUser != [ratelimit.Classes]int64{} {
		account, err := accountOf(q)
		if err != nil {
			return err
		}
		if q.limited = anonymous(q.http); account != nil {
			q.limited = wire.UserID(account.ID)
		}
		if q.limited != unknownClient { // else one client could keep all others from logging in
			use.User = q.limited
		}
	}
	return limitFailure(limits.Take(q.ctx(), use), codeTooMany)
}

// refundConversation gives back the charge for a conversation that was only found.
func (q *request) refundConversation() {
	if limits := frontend.LimitsOf(q.host, q.app.ID); limits != nil && q.limited != unknownClient {
		limits.Refund(frontend.Use{User: q.limited, Class: ratelimit.Conversations, Amount: 1})
	}
}

// unknownClient stands for all clients without an account whose address is not known.
const unknownClient wire.UserID = "\x00"

// anonymous returns the name under which a client without an account is counted. No user has it.
func anonymous(r *http.Request) wire.UserID { return unknownClient + wire.UserID(from(r)) }

func (r *route) createsConversation() bool { return r.method == post && r.need == needOpen }

// stores reports whether a route adds a message, a conversation, an object or a file.
func (r *route) stores() bool {
	if r.method != post {
		return false
	}
	if r.family != familyNone {
		return !strings.HasSuffix(r.path, "/patch/message") // that one also recalls
	}
	return r.createsConversation() || r.path == "/1.1/fileTokens" || strings.HasPrefix(r.path, "/1.1/files") || strings.HasPrefix(r.path, "/1.1/classes/")
}

// limitFailure converts a refusal of [frontend.AppLimits]. The code is for one that ends by itself.
func limitFailure(err error, code int) error {
	refusal, ok := errors.AsType[*wire.Error](err)
	switch {
	case !ok:
		return err
	case refusal.RetryAfter > 0:
		return &failure{status: http.StatusTooManyRequests, code: code, text: refusal.Text, after: refusal.RetryAfter}
	default:
		return &failure{status: http.StatusForbidden, code: codeAppQuota, text: refusal.Text}
	}
}
