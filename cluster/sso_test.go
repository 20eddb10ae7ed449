package cluster

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/internal/sso"
)

func testSSO() *SSO {
	return &SSO{ClientSecret: "secret", Config: sso.Config{
		Issuer: "https://login.test", ClientID: "console", URL: "https://chat.test/console/", Scopes: []string{"email"},
		GroupsClaim: "groups", NameClaim: "name", Seconds: 60, Roles: []sso.Rule{{Group: "sre", Role: sso.Full}},
	}}
}

func testSession(person, hash string) OperatorKey {
	return OperatorKey{Name: sso.NamePrefix + person, Subject: "id of " + person, Hash: hash, Link: true, Created: 2000, CreatedBy: "single sign-on", Expires: 62000}
}

func TestSSOSessions(t *testing.T) {
	table, _ := new(Table).apply(1, sampleCommands()[0])
	do := func(c Command, refused bool, sessions int) {
		t.Helper()
		var res Result
		if table, res = table.apply(table.Index()+1, c); (res.Err() != nil) != refused || countSessions(table.OperatorKeys()) != sessions {
			t.Fatalf("%+v: error %v and %d sessions, want %d", c, res.Err(), countSessions(table.OperatorKeys()), sessions)
		}
	}
	start := func(person, hash string) StartSSOSession {
		_, version := table.SSO()
		return StartSSOSession{Version: version, Key: testSession(person, hash)}
	}
	do(start("ann", "early"), true, 0)
	do(SetSSO{testSSO()}, false, 0)
	do(AddOperatorKey{OperatorKey{Name: "ann", Hash: "forged", Subject: "id of ann"}}, true, 0)
	for i := range maxSessionsPerPerson + 1 {
		do(start("ann", fmt.Sprint("ann", i)), false, min(i+1, maxSessionsPerPerson))
	}
	if _, ok := table.OperatorKey("ann0"); ok {
		t.Error("a person's oldest session was kept")
	}
	for i := maxSessionsPerPerson; i < maxSSOSessions; i++ {
		do(start(fmt.Sprint(i), fmt.Sprint(i)), false, i+1)
	}
	do(start("bob", "too many"), true, maxSSOSessions)
	do(AddOperatorKey{OperatorKey{Name: "emergency", Hash: "e"}}, false, maxSSOSessions)
	do(SetSSO{testSSO()}, false, maxSSOSessions)

	slow, changed := start("bob", "slow"), testSSO()
	changed.Config.Roles[0].Role = sso.ReadOnly
	do(SetSSO{changed}, false, 0)
	do(slow, true, 0)
	do(start("bob", "again"), false, 1)
	old, _ := table.OperatorKey("again")
	first, second, longer := old, old, old
	first.Renewal.Holder, second.Renewal.Holder, longer.Expires = "first", "second", old.Expires+1
	do(UpdateSSOSession{Old: old, New: longer}, true, 1)
	do(UpdateSSOSession{Old: old, New: first}, false, 1)
	do(UpdateSSOSession{Old: old, New: first}, false, 1)
	do(UpdateSSOSession{Old: old, New: second}, true, 1)
	do(RevokeOperatorKey{Hash: "again"}, false, 0)
	do(UpdateSSOSession{Old: first, New: second}, true, 0)
	if view := table.edgeView(); view.SSO != nil {
		t.Error("edges get the client secret")
	}
	do(SetSSO{}, false, 0)
	if _, ok := table.OperatorKey("e"); !ok || table.rec.Version != recordAccess {
		t.Errorf("without single sign-on, the keys are %v and the record's version is %d", table.OperatorKeys(), table.rec.Version)
	}
}
