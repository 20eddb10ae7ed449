//go:build e2e

package clients

import (
	"crypto/tls"
	"sync/atomic"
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

	heavyUser heavyUser
}

// startSuite starts three nodes that serve clients only over TLS.
func startSuite(t *testing.T) *suite {
	t.Helper()
	cluster := e2e.StartIn(t, binary, t.TempDir(), append(e2e.Unlimited(), "--app-setting", `push.notice={"alert":"news"}`)...)
	s := &suite{t: t, cluster: cluster, ca: cluster.CA(), pushes: startPushService(t, cluster)}
	s.tls = cluster.UseTLS()
	return s
}

// startOneNode starts a cluster without TLS, for the tests that put a proxy before it.
func startOneNode(t *testing.T) *suite {
	t.Helper()
	cluster := e2e.StartIn(t, binary, t.TempDir(), append(e2e.Unlimited(), "--nodes", "1")...)
	return &suite{t: t, cluster: cluster, ca: cluster.CA()}
}

// liveURL returns a node that is up, for a client that starts during a fault.
func (s *suite) liveURL() string { return s.cluster.HTTP(int(s.down.Load()+1) % len(s.cluster.Nodes)) }

// options are those of a Go client that is not under test.
func (s *suite) options(user wire.UserID) client.Options {
	last := len(s.cluster.Nodes) - 1
	return client.Options{
		Servers: []string{s.cluster.HTTP(last), s.cluster.HTTP(last / 2)}, TLS: s.tls, App: wire.AppID(s.cluster.App.ID), Key: s.cluster.App.Key, User: user,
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
	a := s.newUser(t, l, d, peer, role)
	a.do(t, command{Op: "connect"})
	return a
}

// newUser is like newActor, but does not connect.
func (s *suite) newUser(t *testing.T, l language, d driver, peer *client.Client, role string) *actor {
	t.Helper()
	name := l.name + "-" + role
	info, err := peer.Create(t.Context(), client.NewConversation{Members: []wire.UserID{wire.UserID(name)}, Join: client.InvitedJoins})
	must(t, err)
	return &actor{suite: s, language: l, driver: d, name: name, peer: peer, talk: peer.Conversation(info.ID), login: login{
		Server: s.cluster.HTTP(0), // it must learn the other nodes
		CA:     s.ca, App: wire.AppID(s.cluster.App.ID), Key: s.cluster.App.Key, User: wire.UserID(name), LifeSeconds: 3600,
	}}
}
