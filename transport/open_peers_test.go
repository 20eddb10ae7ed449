package transport

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/wire"
)

// TestTrustEndsConnectionsOfTheOldCA opens two connections as n2 with the old CA. Only the one whose owner gets a
// certificate from the new CA, for the same name and role, outlasts the old CA.
func TestTrustEndsConnectionsOfTheOldCA(t *testing.T) {
	old, next := newTestCA(t, "c1"), newTestCA(t, "c1")
	for name, tc := range map[string]struct {
		issue    func() (*KeyPair, error)
		survives bool
	}{
		"new CA":       {func() (*KeyPair, error) { return next.IssueNode("n2", nil, 0) }, true},
		"old CA":       {issue: func() (*KeyPair, error) { return old.IssueNode("n2", nil, 0) }},
		"another name": {issue: func() (*KeyPair, error) { return next.IssueNode("n3", nil, 0) }},
		"another role": {issue: func() (*KeyPair, error) { return next.IssueEdge("n2", 0) }},
	} {
		t.Run(name, func(t *testing.T) {
			server, member, copied := credentialsOf(t, old, "n1"), credentialsOf(t, old, "n2"), credentialsOf(t, old, "n2")
			l := listenNodes(t, server)
			connect := func(c *Credentials) (works func() bool) {
				dialed, err := NewNodeDialer(c).Dial(t.Context(), "n1", l.Addr())
				if err != nil {
					t.Fatal(err)
				}
				accepted, err := l.Accept(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() {
					dialed.(*tlsConn).abandon()
					_ = accepted.Close(CloseNormal, "")
				})
				return func() bool {
					_ = dialed.WriteFrames([][]byte{[]byte("ping")})
					_ = accepted.SetReadDeadline(time.Now().Add(time.Minute))
					_, err := accepted.ReadFrame()
					return err == nil
				}
			}
			memberWorks, copyWorks := connect(member), connect(copied)
			server.Trust(PoolOf(old.Pair().Leaf, next.Pair().Leaf))
			if !memberWorks() || !copyWorks() {
				t.Fatal("adding a CA has closed a connection")
			}
			pair, err := tc.issue()
			if err != nil {
				t.Fatal(err)
			}
			member.pair.Store(pair)
			_ = server.Reauthenticate(t.Context(), next.Pool(), func(context.Context, wire.NodeID) ([]byte, error) { return member.Prove("n1") })
			server.Trust(next.Pool())
			if got := memberWorks(); got != tc.survives {
				t.Errorf("the member's connection works: %t", got)
			}
			if copyWorks() {
				t.Error("the member's proof has saved a connection that is not its own")
			}
		})
	}
}
