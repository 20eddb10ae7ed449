package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestHardenReportsImportedConversations(t *testing.T) {
	pages := map[string]string{
		"":           `{"following":2,"open":["lobby"],"next":{"slot":7}}`,
		`{"slot":7}`: `{"following":1,"added":[{"conversation":"order","user":"eve","by":"eve"}]}`,
	}
	server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		switch app := r.Header.Get("X-Quorate-App"); {
		case r.URL.Path == "/v1/app" && app == "closed":
			_, _ = io.WriteString(rw, `{"settings":{"conversation.join":"invited"}}`)
		case r.URL.Path == "/v1/app":
			_, _ = io.WriteString(rw, `{}`)
		case app == "old":
			http.NotFound(rw, r)
		case app == "mixed":
			rw.WriteHeader(http.StatusConflict)
		case app == "outdated", app == "unreachable":
			_, _ = io.WriteString(rw, `{"following":1,"`+app+`":1}`)
		default:
			_, _ = io.WriteString(rw, pages[r.URL.Query().Get("after")])
		}
	}))
	defer server.Close()
	t.Setenv("QUORATE_PROFILE", t.TempDir()+"/none.json")
	t.Setenv("QUORATE_SERVER", server.URL)
	t.Setenv("QUORATE_MASTER_KEY", "master")
	for _, c := range []struct {
		app, flags, want string
		fails            bool
	}{
		{"open", "", "are now closed to strangers: 3", false},
		{"open", "--dry-run", "would be closed to strangers: 3", false},
		{"closed", "", "are closed to strangers: 3", false},
		{"closed", "--list-imported", "order  eve joined", false},
		{"closed", "--list-imported --json", `{"conversation":"lobby","open":true}`, false},
		{"old", "", "leave them open", false},
		{"old", "--list-imported", "upgrade all", true},
		{"mixed", "", "upgrade all", false},
		{"outdated", "", "upgrade all", false},
		{"outdated", "--list-imported", "upgrade all", true},
		{"unreachable", "", "did not report a version", false},
		{"closed", "", "stay: 1; --list-imported names them\n", false},
		{"closed", "--list-imported", "stay: 1\n", false},
	} {
		t.Setenv("QUORATE_APP", c.app)
		code, out, errs := try(t, strings.Fields("app harden "+c.flags)...)
		if strings.Contains(out, "imported") || strings.Contains(errs, "closed to strangers") != (c.app == "open" || c.app == "closed") {
			t.Errorf("%+v: a wrong claim: %s%s", c, out, errs)
		}
		if (code != exitDone) != c.fails || !strings.Contains(out+errs, c.want) {
			t.Errorf("%+v: exit %d: %s%s", c, code, out, errs)
		}
	}
}
