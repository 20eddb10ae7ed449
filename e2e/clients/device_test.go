//go:build e2e

package clients

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/e2e"
)

// pushService is the app's webhook for push notifications.
type pushService struct {
	latest sync.Map // by push token: all tokens of the latest request that had it
}

func startPushService(t *testing.T, cluster *e2e.Cluster) *pushService {
	t.Helper()
	service := &pushService{}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var push struct {
			Data struct{ Devices []struct{ Token string } }
		}
		_ = json.NewDecoder(r.Body).Decode(&push) // a node may be killed while it posts
		var tokens []string
		for _, device := range push.Data.Devices {
			tokens = append(tokens, device.Token)
		}
		for _, token := range tokens {
			service.latest.Store(token, tokens)
		}
	}))
	t.Cleanup(server.Close)
	credentials := filepath.Join(t.TempDir(), "webhook.json")
	must(t, os.WriteFile(credentials, fmt.Appendf(nil, `{"url":%q,"secret":"whsec_%s"}`, server.URL, base64.StdEncoding.EncodeToString(make([]byte, 32))), 0o600))
	cluster.Run(nil, "push", "set", "webhook", credentials)
	return service
}

// notifiedWith returns the push tokens of the latest request that had a token.
func (p *pushService) notifiedWith(token string) []string {
	found, _ := p.latest.Load(token)
	tokens, _ := found.([]string)
	return tokens
}

// push has two devices in the background register. One removes its push token again.
func push(t *testing.T, a *actor) step {
	tablet := a.device("tablet")
	tablet.do(t, command{Op: "connect"})
	for _, device := range []*actor{a, tablet} {
		device.do(t, command{Op: "foreground", On: false})
	}
	return func(t *testing.T, round int) {
		if round == 0 {
			tablet.do(t, command{Op: "setPush", Text: tablet.name})
			a.do(t, command{Op: "setPush", Text: a.name})
			tablet.do(t, command{Op: "removePush"})
		}
		if isLast(round) { // a change of push tokens can take 10 s to apply
			eventually(t, []string{a.name}, func() []string {
				a.say(t, "wake up", "")
				return a.suite.pushes.notifiedWith(a.name)
			})
		}
	}
}

// background puts an app into the background before each fault. A driver's process is also suspended, as by a phone.
func background(t *testing.T, a *actor) step {
	self, signal := a.suite.dial(t, a.login.User), func(syscall.Signal) {}
	if a.language.command != nil {
		phone, process := a.inOwnProcess(t, "phone")
		a, signal = phone, process.signal
		a.do(t, command{Op: "connect"})
	}
	isListed := func(t *testing.T, foreground bool) {
		t.Helper()
		eventually(t, true, func() bool {
			logins, err := self.Logins().List(t.Context())
			must(t, err)
			return slices.ContainsFunc(logins, func(l client.Login) bool { return l.Device == a.name && l.Connected && l.Foreground == foreground })
		})
	}
	leave := func(t *testing.T) {
		a.do(t, command{Op: "foreground", On: false})
		signal(syscall.SIGSTOP)
	}
	a.do(t, command{Op: "open", Size: 10})
	isListed(t, true)
	leave(t)
	var texts []string
	return func(t *testing.T, round int) {
		texts = append(texts, fmt.Sprint("missed ", round))
		a.say(t, texts[round], "")
		signal(syscall.SIGCONT)
		a.shows(t, texts...)
		isListed(t, false) // the new session is in the background too
		a.do(t, command{Op: "foreground", On: true})
		isListed(t, true)
		leave(t)
	}
}
