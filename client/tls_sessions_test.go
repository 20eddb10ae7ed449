package client

import (
	"crypto/tls"
	"net"
	"testing"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/transport"
)

func TestTLSSessionsResumeAtEachNameOfACertificate(t *testing.T) {
	ca, err := transport.NewCA("test", clock.System)
	if err != nil {
		t.Fatal(err)
	}
	serverOf := func(names ...string) *tls.Config {
		pair, err := ca.IssueServer(names, 0)
		if err != nil {
			t.Fatal(err)
		}
		return transport.ServerTLS(func() *transport.KeyPair { return pair })
	}
	both, other := serverOf("a.example.org", "b.example.org"), serverOf("c.example.org")
	o := Options{TLS: transport.ClientTLS(transport.PoolOf(ca.Pair().Leaf))}
	config := newHandshakes(nil, o, false).tls
	for i, c := range []struct {
		name    string
		server  *tls.Config
		resumed bool
	}{{"a", both, false}, {"b", both, true}, {"c", other, false}, {"a", both, true}, {"c", other, true}} {
		near, far := net.Pipe()
		go func() { _, _ = tls.Server(far, c.server).Write([]byte{1}) }() // the read reports a failure
		named := config.Clone()
		named.ServerName = c.name + ".example.org"
		conn := tls.Client(near, named)
		if _, err := conn.Read(make([]byte, 1)); err != nil || conn.ConnectionState().DidResume != c.resumed {
			t.Errorf("connection %d: want resumed = %v: %v", i, c.resumed, err)
		}
		_ = near.Close()
	}
	if o.TLS.ClientSessionCache != nil {
		t.Error("the caller's configuration was changed")
	}
}
