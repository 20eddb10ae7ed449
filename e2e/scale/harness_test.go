package scale

import (
	"testing"
	"time"
)

// TestClusterSurvivesFaults takes a small cluster under load through each fault of the harness.
func TestClusterSurvivesFaults(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		w := newWorld(t, options{nodes: 3, zones: 3, edges: 1})
		c := w.newChat(6)
		stop := c.run(2 * time.Second)
		added := w.addNode()
		w.crash(w.nodes[0])
		time.Sleep(3 * time.Second)
		w.start(w.nodes[0])
		w.isolate(w.nodes[1])
		time.Sleep(3 * time.Second)
		w.rejoin(w.nodes[1])
		w.stop(added)
		w.start(added)
		w.settle(time.Minute)
		stop()
		c.check()
		for _, s := range c.sends() {
			if s.err != nil {
				t.Errorf("a send has failed: %v", s.err)
			}
		}
		total := w.counts().total()
		if total.syncs == 0 || total.sent[kindGossip].bytes == 0 || total.sent["command"].bytes < int64(len(c.sends())*bodyBytes) {
			t.Errorf("the counters have missed something: %+v", total)
		}
	})
}
