package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestBanFollowsItsCleanup(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /v1/users/{user}/ban", func(rw http.ResponseWriter, r *http.Request) {
		cleanup := `,"cleanup":{}`
		if body, _ := io.ReadAll(r.Body); !strings.Contains(string(body), `"remove_millis":86400000`) || r.PathValue("user") == "ignored" {
			cleanup = ""
		}
		_, _ = io.WriteString(rw, `{"id":"`+r.PathValue("user")+`","banned":true`+cleanup+`}`)
	})
	mux.HandleFunc("GET /v1/users/eve/ban", func(rw http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(rw, `{"id":"eve","banned":true,"cleanup":{"done":true,"chats":2,"total_chats":2,"messages":20,"reactions":1,"reports":18}}`)
	})
	server := httptest.NewServer(mux)
	defer server.Close()
	for name, value := range map[string]string{"QUORATE_PROFILE": t.TempDir() + "/none.json", "QUORATE_SERVER": server.URL, "QUORATE_APP": "app", "QUORATE_MASTER_KEY": "m"} {
		t.Setenv(name, value)
	}
	for _, c := range []struct {
		args, want string
		ok         bool
	}{
		{"eve --remove 1d", "eve is banned\ncleanup done: chats 2/2, messages removed 20, reactions removed 1, reports closed 18\n", true},
		{"eve --remove 1d --no-wait", "eve is banned\ncleanup running", true},
		{"eve --remove soon", "--remove must be a duration", false},
		{"ignored --remove 1d", "nothing was removed", false},
		{".", ". is banned\n", true},
		{"..", ".. is banned\n", true},
	} {
		code, out, errs := try(t, append([]string{"user", "ban"}, strings.Fields(c.args)...)...)
		if (code == 0) != c.ok || !strings.Contains(out+errs, c.want) {
			t.Errorf("%s exits with %d, and prints %q and %q; want %q", c.args, code, out, errs, c.want)
		}
	}
}
