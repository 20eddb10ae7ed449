package node

import (
	"testing"
	"time"

	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

func TestSuccessor(t *testing.T) {
	peer := func(id wire.NodeID, connected bool, ago time.Duration) mux.Peer {
		return mux.Peer{Node: id, Connected: connected, Since: time.Now().Add(-ago)}
	}
	for want, peers := range map[wire.NodeID][]mux.Peer{
		"":   {peer("n2", true, time.Hour), peer("n3", true, time.Minute), peer("n4", false, 0)},
		"n2": {peer("n2", true, time.Minute), peer("n3", false, time.Hour)},
		"n3": {peer("n2", true, 0), peer("n3", true, time.Minute), peer("n4", true, time.Hour)},
	} {
		if got := successor([]wire.NodeID{"n1", "n2", "n3"}, peers); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
