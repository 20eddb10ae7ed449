package leanrest

import (
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/lean/leansign"
)

// targetParameters lists the parameters of paths, queries and bodies that the audit log records, with their names there.
//
//nolint:gochecknoglobals // a lookup table
var targetParameters = [][2]string{
	{"convid", "conversation"},
	{"conv_id", "conversation"},
	{"conv-id", "conversation"},
	{"mid", "message"},
	{"msg_id", "message"},
	{"msg-id", "message"},
	{"client", "user"},
	{"client_id", "user"},
	{"clientId", "user"},
	{"client_ids", "user"},
	{"from", "user"},
	{"from_client", "as"},
	{"from_peer", "as"},
}

// beginAudit records a request that has an operator key or a master key, before it runs.
func (q *request) beginAudit() *audit.Entry {
	if q.role != leansign.Master || q.route.path == "/1.1/batch" || q.route.path == "/1.1/cloudQuery" { // the requests inside those are recorded
		return nil
	}
	r := q.auditRequest()
	isSend := q.route.method == post && q.route.family == familyMessages && q.route.answer != "nothing"
	if r.Effect != audit.Reads && (!isSend || q.actor.Kind == audit.Operator) { // a back end's sends share one entry, so that they do not wait
		r.Target = q.auditTarget()
	}
	return q.door.audit.Begin(&r)
}

func (q *request) endAudit(entry *audit.Entry, err error) {
	status := http.StatusOK
	if entry != nil && err != nil {
		status = failureOf(err).status
	}
	q.door.audit.EndHTTP(entry, status)
}

// refuseKey records that a request's key is wrong or not enough, and returns the failure.
func (q *request) refuseKey(f *failure) error {
	r := q.auditRequest()
	r.Target = q.auditTarget()
	q.door.audit.Refuse(&r, strconv.Itoa(f.status))
	return f
}

func (q *request) auditRequest() audit.Request {
	r := audit.Request{
		Actor: q.actor, App: q.app.ID, Effect: q.effect(), Action: q.route.method + " " + q.route.path, Remote: q.http.RemoteAddr,
		Repeated: q.ctx().Value(batchedKey{}) != nil,
	}
	if q.route.path == "" {
		r.Action = "leancloud.upstream"
	}
	if q.http.PathValue("class") == classes.PermissionClass {
		r.Source = audit.Interactive
	}
	return r
}

func (q *request) auditTarget() (t audit.Target) {
	path, idName := q.route.path, "id"
	messaging := strings.Contains(path, "/rtm/")
	if messaging || strings.Contains(path, classes.ConversationClass) {
		idName = "conversation"
	} else if strings.HasPrefix(path, "/1.1/users") || strings.Contains(path, classes.UserClass) {
		idName = "user"
	}
	t = t.With("class", q.http.PathValue("class")).With("push", q.http.PathValue("push"))
	for id := range strings.SplitSeq(q.http.PathValue("id"), ",") {
		t = t.With(idName, id)
	}
	if q.exporting() {
		t = t.With("export", exportSecrets)
	}
	if !messaging { // the members of other bodies are the app's own columns
		return t
	}
	for _, p := range targetParameters {
		inBody := audit.Member(q.body, p[0])
		if value := q.query.Get(p[0]); value != strings.Trim(string(inBody), `"`) { // the query of a GET or DELETE repeats the body
			t = t.With(p[1], value)
		}
		t = t.With(p[1], q.http.PathValue(p[0])).WithJSON(p[1], inBody)
	}
	return t
}
