package client

import (
	"testing"
	"testing/synctest"
	"time"
)

// TestSlowNodeIsKept: a client stays with a node that slows down, and is quick to leave again once it has recovered.
func TestSlowNodeIsKept(t *testing.T) {
	bubble(t, []string{"n1", "n2"}, func(t *testing.T, c *cluster) {
		c.conversation("tea", "tom")
		tom := dial(t, c.options("tom", "n1"))
		defer shut(t, tom)
		if _, err := tom.Conversation("tea").Subscribe(t.Context(), 0); err != nil {
			t.Fatal(err)
		}
		for _, delay := range []time.Duration{time.Second, 4 * time.Second, 0} {
			c.pongDelay.Store(int64(delay))
			time.Sleep(2 * time.Minute)
		}
		if synctest.Wait(); len(c.mu.logins) != 1 {
			t.Errorf("%d logins at a slow node, want 1", len(c.mu.logins))
		}
		c.network.Cut("n1:7400", "client")
		began := time.Now()
		if sendAll(t, tom.Conversation("tea"), 1); time.Since(began) > 3*time.Second {
			t.Errorf("leaving a silent node took %v, want at most 3s", time.Since(began))
		}
	})
}

// TestLagEndsWithoutPings: a client that is too busy to ping is quick to leave a silent node again.
func TestLagEndsWithoutPings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l lag
		if l.observe(4 * time.Second); l.extend(time.Second) != lagFactor*time.Second {
			t.Errorf("after a slow ping the timeout is %v", l.extend(time.Second))
		}
		time.Sleep(2 * time.Minute)
		if l.observeStall(time.Millisecond); l.extend(time.Second) != time.Second {
			t.Errorf("two minutes later the timeout is %v", l.extend(time.Second))
		}
	})
}
