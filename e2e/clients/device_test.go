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
	notified sync.Map // the push tokens
}

func startPushService(t *testing.T, cluster *e2e.Cluster) *pushService {
	t.Helper()
	service := &pushService{}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var push struct {
			Data struct{ Devices []struct{ Token string } }
		}
		_ = json.NewDecoder(r.Body).Decode(&push) // a node may be killed while it posts
		for _, device := range push.Data.Devices {
			service.notified.Store(device.Token, true)
		}
	}))
	t.Cleanup(server.Close)
	credentials := filepath.Join(t.TempDir(), "webhook.json")
	must(t, os.WriteFile(credentials, fmt.Appendf(nil, `{"url":%q,"secret":"whsec_%s"}`, server.URL, base64.StdEncoding.EncodeToString(make([]byte, 32))), 0o600))
	cluster.Run(nil, "push", "set", "webhook", credentials)
	return service
}

func (p *pushService) hasNotified(token string) bool {
	_, ok := p.notified.Load(token)
	return ok
}

// push has two devices in the background register. One removes its push token again.
func push(t *testing.T, a *actor) step {
	tablet := a.device("tablet")
	tablet.do(t, command{Op: "connect"})
	for _, device := range []*actor{a, tablet} {
		device.do(t, command{Op: "foreground", On: false})
	}
	return inRound(0, func(t *testing.T) {
		a.do(t, command{Op: "setPush", Text: a.name})
		tablet.do(t, command{Op: "setPush", Text: tablet.name})
		tablet.do(t, command{Op: "removePush"})
		a.say(t, "wake up", "")
		eventually(t, true, func() bool { return a.suite.pushes.hasNotified(a.name) })
		equal(t, false, a.suite.pushes.hasNotified(tablet.name)) // it would have been in the same request
	})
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
