package scale

import (
	"maps"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/wire"
)

const kindGossip = "gossip"

// Headers are counted, because they are most of a ping or a heartbeat. They have the kind of the
// packet's first message. Bare TCP acknowledgements are not counted.
const (
	udpHeaderBytes = 28 // IP and UDP
	tcpHeaderBytes = 74 // IP, TCP with timestamps, and a TLS record
	segmentBytes   = 1448
)

func tcpHeaders(payload int) amount {
	packets := int64(1 + payload/segmentBytes)
	return amount{packets: packets, bytes: packets * tcpHeaderBytes}
}

type amount struct{ messages, packets, bytes int64 }

func (a amount) plus(b amount) amount {
	return amount{a.messages + b.messages, a.packets + b.packets, a.bytes + b.bytes}
}

func (a amount) negative() amount { return amount{-a.messages, -a.packets, -a.bytes} }

// traffic has the amount of each kind.
type traffic map[string]amount

func (t traffic) total() (sum amount) {
	for _, a := range t {
		sum = sum.plus(a)
	}
	return sum
}

func (t traffic) plus(other traffic) traffic {
	sum := traffic{}
	maps.Copy(sum, t)
	for kind, a := range other {
		sum[kind] = sum[kind].plus(a)
	}
	return sum
}

func (t traffic) minus(other traffic) traffic {
	negative := traffic{}
	for kind, a := range other {
		negative[kind] = a.negative()
	}
	return t.plus(negative)
}

// nodeCounts is what one node has sent to its peers, received from them, and synced.
type nodeCounts struct {
	sent, received traffic
	syncs          int64
}

// counts has the counters of all nodes and edges.
type counts map[wire.NodeID]nodeCounts

func (w *world) counts() counts {
	all := counts{}
	for _, m := range w.machines() {
		all[m.id] = m.meter.read()
	}
	return all
}

func (c counts) minus(before counts) counts {
	difference := counts{}
	for id, now := range c {
		was := before[id]
		difference[id] = nodeCounts{now.sent.minus(was.sent), now.received.minus(was.received), now.syncs - was.syncs}
	}
	return difference
}

func (c counts) total() (sum nodeCounts) {
	for _, n := range c {
		sum = nodeCounts{sum.sent.plus(n.sent), sum.received.plus(n.received), sum.syncs + n.syncs}
	}
	return sum
}

// meter counts for one machine.
type meter struct {
	syncs atomic.Int64

	mu struct {
		sync.Mutex
		sent, received traffic
	}
}

func newMeter() *meter {
	m := &meter{}
	m.mu.sent, m.mu.received = traffic{}, traffic{}
	return m
}

func (m *meter) read() nodeCounts {
	m.mu.Lock()
	defer m.mu.Unlock()
	return nodeCounts{maps.Clone(m.mu.sent), maps.Clone(m.mu.received), m.syncs.Load()}
}

func record(from, to *meter, kind string, a amount) {
	from.mu.Lock()
	from.mu.sent[kind] = from.mu.sent[kind].plus(a)
	from.mu.Unlock()
	to.mu.Lock()
	to.mu.received[kind] = to.mu.received[kind].plus(a)
	to.mu.Unlock()
}
