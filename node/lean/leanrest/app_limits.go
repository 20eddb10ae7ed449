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
		if q.limited != unknownClient { // all clients with an unknown address share this ID, so one of them could lock out the rest
			use.User = q.limited
		}
	}
	return limitFailure(limits.Take(q.ctx(), use), codeTooMany)
}

// refundConversation refunds the charge for creating a conversation that turned out to exist already.
func (q *request) refundConversation() {
	if limits := frontend.LimitsOf(q.host, q.app.ID); limits != nil && q.limited != unknownClient {
		limits.Refund(frontend.Use{User: q.limited, Class: ratelimit.Conversations, Amount: 1})
	}
}

// unknownClient is the ID shared by all clients that have no account and no known address.
const unknownClient wire.UserID = "\x00"

// anonymous returns the ID under which a client without an account is rate limited. It cannot collide with a user's ID.
func anonymous(r *http.Request) wire.UserID { return unknownClient + wire.UserID(clientAddress(r)) }

func (r *route) createsConversation() bool { return r.method == post && r.need == needOpen }

// stores reports whether a route adds a message, a conversation, an object or a file.
func (r *route) stores() bool {
	if r.method != post {
		return false
	}
	if r.family != familyNone {
		return !strings.HasSuffix(r.path, "/patch/message") // this route also recalls messages
	}
	return r.createsConversation() || r.path == "/1.1/fileTokens" || strings.HasPrefix(r.path, "/1.1/files") || strings.HasPrefix(r.path, "/1.1/classes/")
}

// limitFailure converts a refusal by [frontend.AppLimits] to a failure. A temporary refusal gets status 429 and the given
// code. Any other refusal is reported as an exceeded quota.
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
