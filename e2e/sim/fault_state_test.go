package sim

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/wire"
)

const (
	// maxMachines bounds the size of a simulated cluster.
	maxMachines = 7
	// harmlessDelay is the most that a message or a sync may be delayed while progress is required.
	harmlessDelay = 50 * time.Millisecond
	// fullPercent is the usage above which a disk is below its reserve.
	fullPercent = 95
)

// faultState is what the simulator has done to the cluster at one moment. It leaves out what the nodes
// believe, so that a confused cluster cannot excuse itself. Two states are equal if no fault began or ended between them.
type faultState struct {
	size     int
	edges    int // so many of the machines, the last ones
	machines [maxMachines]machineState
	cut      [maxMachines][maxMachines]bool // from, to
	delay    time.Duration                  // the longest, of any link or disk
	lossy    bool                           // Raft frames are lost or late
	jolts    int64                          // see [world.jolts]
}

type machineState struct {
	id        wire.NodeID
	life      *life // nil unless it serves
	used      uint64
	hung      bool
	replaced  bool // see [machine.replaced]
	noClients bool
}

func (w *world) faultState() faultState {
	f := faultState{size: len(w.machines), edges: len(w.edges), jolts: w.jolts.Load()}
	for i, m := range w.machines {
		s := &f.machines[i]
		s.id = m.id
		if m.running() != nil {
			s.life = m.alive()
		}
		s.used, s.hung, s.replaced = m.disk.used.Load(), m.disk.hangs.Load(), m.replaced.Load() || m.lost.Load()
		if m.disk.full.Load() {
			s.used = 100
		}
		f.delay = max(f.delay, time.Duration(m.disk.slow.Load()))
	}
	k := w.links
	k.mu.Lock()
	defer k.mu.Unlock()
	f.lossy = k.mu.raft.lost > 0 || k.mu.raft.late > 0
	for _, by := range k.mu.delay {
		f.delay = max(f.delay, by)
	}
	for v := range k.mu.cut {
		if v.from == everyClient || v.to == everyClient {
			f.machines[max(v.from, v.to)].noClients = true
		} else {
			f.cut[v.from][v.to] = true
		}
	}
	return f
}

// linked reports whether two machines can keep a connection, which needs both directions.
func (f *faultState) linked(a, b int) bool {
	return a != b && f.machines[a].life != nil && f.machines[b].life != nil && !f.cut[a][b] && !f.cut[b][a]
}

// neighbours returns the storage nodes to which a machine has a direct link.
func (f *faultState) neighbours(a int) (all []int) {
	for b := range f.size - f.edges {
		if f.linked(a, b) {
			all = append(all, b)
		}
	}
	return all
}

// reachesAll reports whether a machine reaches every storage node that has any link, directly or through one relay.
func (f *faultState) reachesAll(a int) bool {
	relays := f.neighbours(a)
	for b := range f.size - f.edges {
		if len(f.neighbours(b)) > 0 && !slices.ContainsFunc(relays, func(r int) bool { return r == b || f.linked(r, b) }) {
			return false
		}
	}
	return true
}

// allowsProgress reports whether clients can reach a connected majority of every Raft group, wherever
// its replicas are. Each has at least three, so one storage node may be impaired.
func (f *faultState) allowsProgress() bool {
	impaired := 0
	for i, m := range f.machines[:f.size] {
		alone := len(f.neighbours(i)) == 0
		if !alone && !f.reachesAll(i) {
			return false
		}
		if i < f.size-f.edges && (alone || m.hung || m.replaced || m.used > fullPercent) {
			impaired++
		}
	}
	return impaired <= 1 && f.deadEnds() <= maxDeadEnds && !f.lossy && f.delay <= harmlessDelay
}

// maxDeadEnds is how many nodes a client can try in vain within [recoveryBound]: it backs off for up to 2 s after each.
const maxDeadEnds = 2

// deadEnds counts the machines that cannot serve a client.
func (f *faultState) deadEnds() (count int) {
	for i, m := range f.machines[:f.size] {
		if m.noClients || len(f.neighbours(i)) == 0 {
			count++
		}
	}
	return count
}

// String lists the active faults. It is empty if there are none.
func (f *faultState) String() string {
	var faults []string
	note := func(active bool, format string, args ...any) {
		if active {
			faults = append(faults, fmt.Sprintf(format, args...))
		}
	}
	for i, m := range f.machines[:f.size] {
		note(m.life == nil, "%s down", m.id)
		note(m.used > 0, "%s's disk at %d%%", m.id, m.used)
		note(m.hung, "%s's disk hung", m.id)
		note(m.noClients, "%s cut off from clients", m.id)
		for j := range f.size {
			note(f.cut[i][j], "%s>%s cut", m.id, f.machines[j].id)
		}
	}
	note(f.delay > 0, "delays of %v", f.delay)
	note(f.lossy, "lost frames")
	return strings.Join(faults, ", ")
}

func TestEdgesNeitherVoteNorRelay(t *testing.T) {
	up := machineState{life: new(life)}
	if f := (faultState{size: 5, edges: 2, machines: [maxMachines]machineState{up, up, {}, {}, up}}); !f.allowsProgress() {
		t.Error("a dead edge counts against the quorum")
	} else if f.cut[0][1] = true; f.allowsProgress() {
		t.Error("an edge counts as a relay")
	}
}

func TestAllowsProgress(t *testing.T) {
	up, down := machineState{life: new(life)}, machineState{}
	full, filling := machineState{life: up.life, used: 96}, machineState{life: up.life, used: 89}
	closed, replaced := machineState{life: up.life, noClients: true}, machineState{life: up.life, replaced: true}
	for name, c := range map[string]struct {
		machines []machineState
		cut      []way
		want     bool
	}{
		"cut link":             {[]machineState{up, up, up}, []way{{0, 1}}, true},
		"isolated node":        {[]machineState{up, up, up}, []way{{0, 1}, {2, 0}}, true},
		"dead relay":           {[]machineState{up, up, down}, []way{{0, 1}}, false},
		"two relays in a row":  {[]machineState{up, up, up, up}, []way{{0, 2}, {0, 3}, {1, 3}}, false},
		"halves":               {[]machineState{up, up, up, up}, both([]int{0, 1}, []int{2, 3}), false},
		"full and filling":     {[]machineState{full, filling, filling}, nil, true},
		"full and down":        {[]machineState{full, down, up}, nil, false},
		"new disk and down":    {[]machineState{replaced, down, up}, nil, false},
		"one node for clients": {[]machineState{closed, down, up}, nil, true},
		"no node for clients":  {[]machineState{closed, down, closed}, nil, false},
	} {
		var f faultState
		f.size = copy(f.machines[:], c.machines)
		for _, v := range c.cut {
			f.cut[v.from][v.to] = true
		}
		if got := f.allowsProgress(); got != c.want {
			t.Errorf("%s: allows progress: %v, want %v", name, got, c.want)
		}
	}
}
