//go:build e2e

package clients

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/e2e"
	"github.com/quorate/quorate/wire"
)

// suite is what all scenarios share. What it creates lasts until all of them have ended.
type suite struct {
	t       *testing.T
	cluster *e2e.Cluster
	ca      string // the path of a PEM file
	tls     *tls.Config
	pushes  *pushService
	down    atomic.Int32 // the node of the latest fault
}

// startSuite starts three nodes that serve clients only over TLS.
func startSuite(t *testing.T) *suite {
	t.Helper()
	cluster := e2e.StartIn(t, binary, t.TempDir(), firstPort, "--app-setting", "session.expire=on", "--app-setting", `push.notice={"alert":"news"}`)
	s := &suite{t: t, cluster: cluster, ca: filepath.Join(filepath.Dir(cluster.Nodes[0].Dir), "ca.crt"), pushes: startPushService(t, cluster)}
	pem, err := os.ReadFile(s.ca)
	must(t, err)
	s.tls = &tls.Config{RootCAs: x509.NewCertPool()}
	equal(t, true, s.tls.RootCAs.AppendCertsFromPEM(pem))

	// "quorate dev" itself serves WebSocket only without TLS.
	for _, n := range cluster.Nodes {
		path := filepath.Join(n.Dir, "quorate.toml")
		config, err := os.ReadFile(path)
		must(t, err)
		must(t, os.WriteFile(path, bytes.Replace(config, []byte("plain_clients = true"), []byte("plain_clients = false"), 1), 0o600))
		must(t, syscall.Kill(n.PID, syscall.SIGKILL))
	}
	for i := range cluster.Nodes {
		cluster.Restart(i)
	}
	for i := range cluster.Nodes {
		s.awaitHealthy(t, i)
	}
	return s
}

func (s *suite) url(node int) string {
	return strings.Replace(s.cluster.HTTP(node), "http:", "https:", 1)
}

// liveURL returns a node that is up, for a client that starts during a fault.
func (s *suite) liveURL() string { return s.url(int(s.down.Load()+1) % len(s.cluster.Nodes)) }

func (s *suite) awaitHealthy(t *testing.T, node int) {
	t.Helper()
	web := http.Client{Transport: &http.Transport{TLSClientConfig: s.tls.Clone(), DisableKeepAlives: true}, Timeout: stepTimeout()}
	eventually(t, true, func() bool {
		response, err := web.Get(s.url(node) + "/healthz")
		if err != nil {
			return false
		}
		_ = response.Body.Close()
		return response.StatusCode == http.StatusOK
	})
}

// options are those of a Go client that is not under test.
func (s *suite) options(user wire.UserID) client.Options {
	return client.Options{
		Servers: []string{s.url(2), s.url(1)}, TLS: s.tls, App: wire.AppID(s.cluster.App.ID), Key: s.cluster.App.Key, User: user,
	}
}

// dial signs in a user who causes or verifies changes.
func (s *suite) dial(t *testing.T, user wire.UserID) *client.Client {
	t.Helper()
	c, err := client.Dial(t.Context(), s.options(user))
	must(t, err)
	s.t.Cleanup(func() { _ = c.Close() })
	return c
}

func (s *suite) startDriver(t *testing.T, l language) driver {
	t.Helper()
	if l.command == nil {
		return &goDriver{t: s.t, tls: s.tls}
	}
	return s.startProcess(t, l)
}

func (s *suite) startProcess(t *testing.T, l language) *process {
	t.Helper()
	p := startProcess(t, l.command(s.t, s.ca), s.ca)
	s.t.Cleanup(p.kill)
	return p
}

// newActor connects a new user, who has a conversation with the peer.
func (s *suite) newActor(t *testing.T, l language, d driver, peer *client.Client, role string) *actor {
	t.Helper()
	name := l.name + "-" + role
	info, err := peer.Create(t.Context(), client.NewConversation{Members: []wire.UserID{wire.UserID(name)}, Join: client.InvitedJoins})
	must(t, err)
	a := &actor{suite: s, language: l, driver: d, name: name, peer: peer, talk: peer.Conversation(info.ID), login: login{
		Server: s.url(0), // it must learn the other nodes
		CA:     s.ca, App: wire.AppID(s.cluster.App.ID), Key: s.cluster.App.Key, User: wire.UserID(name), LifeSeconds: 3600,
	}}
	a.do(t, command{Op: "connect"})
	return a
}
