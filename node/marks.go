package node

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/identity"
	"github.com/quorate/quorate/raftlog"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/wire"
)

const (
	// markEvery is how often a node tells the others a new mark of its disk. A copy that is
	// older than the last one is noticed when it is put back.
	markEvery = time.Minute
	// greetPause is how long a node waits at most before it tries again to greet one
	// that does not answer. It waits no longer once that one is heard from.
	greetPause = time.Second
)

// marks are the node's own and the others', as the disk has them or will have them soon.
type marks struct {
	met     atomic.Pointer[map[wire.NodeID]bool] // whom raft may speak with; replaced, never changed
	calls   chan wire.NodeID                     // who was heard from before it was greeted
	writing chan struct{}                        // full while somebody writes them: no lock is held over a write
	leave   context.CancelFunc                   // ends all connections to other nodes

	mu struct {
		sync.Mutex
		kept    identity.Marks
		inUse   bool // the directory has a place for them
		dropped bool // those on the disk are damaged, and nobody needs them
		refused bool // the disk is not the one that the others count on: raft speaks with nobody
	}
}

// marking is the part of a node that sees to it that an old copy of a disk is noticed;
// see [identity.Marks]. It greets each other node once in its life: it asks what that one has heard
// of its disk, and tells it a new mark, which that one writes down. Before, raft does not
// speak with it. So nobody counts on a vote of an old copy who has ever heard of a later life.
type marking struct{ *Node }

// open reads the marks, before anybody can ask for them.
func (n marking) open(context.Context) error {
	m := &n.early.marks
	m.calls, m.writing = make(chan wire.NodeID, 64), make(chan struct{}, 1)
	err := n.read()
	if errors.Is(healing(n).note(err), ErrDamaged) {
		return nil // healing comes next
	}
	return err
}

// read takes the marks from the disk. Damaged ones count as none only if no node is left that may have
// heard them: it would take this disk for an old copy.
func (n marking) read() error {
	kept, err := identity.ReadMarks(n.env.FS, n.cfg.Dir)
	left := slices.DeleteFunc(company(n).others(), func(id wire.NodeID) bool { return slices.Contains(n.cfg.Start.AcceptLoss, id) })
	dropped := raftlog.IsDamage(err) && len(left) == 0
	m := &n.early.marks
	m.mu.Lock()
	if kept.Heard != nil { // else the node ends
		for id, mark := range m.mu.kept.Heard { // heard while it waited
			kept.Hear(id, mark)
		}
		m.mu.kept, m.mu.dropped = kept, dropped
	}
	m.mu.Unlock()
	if dropped {
		n.env.Logger.Warn("the marks of disks begin anew: no node is left that has heard them", "damage", err)
		return nil
	}
	return err
}

// replaceDropped writes over damaged marks. It comes after the others were given up: if that is
// refused, the next start must find the damage, and not an old copy.
func (n marking) replaceDropped() error {
	m := &n.early.marks
	m.mu.Lock()
	dropped := m.mu.dropped
	m.mu.Unlock()
	if !dropped {
		return nil
	}
	return n.write(func(*identity.Marks) {})
}

// leaving runs what connects this node with the others until the disk is found to be an old
// copy. Another process may be this node, with the right disk, and is not to be disturbed.
func (n marking) leaving(connect func(context.Context) error) func(context.Context) error {
	left, leave := context.WithCancel(context.Background())
	n.early.marks.leave = leave
	return func(ctx context.Context) error {
		defer leave()
		connected, end := context.WithCancel(ctx)
		defer end()
		defer context.AfterFunc(left, end)()
		err := connect(connected)
		if left.Err() != nil {
			<-ctx.Done() // the node ends, part after part
		}
		return err
	}
}

// run greets the others, and tells them a new mark from time to time.
func (n marking) run(ctx context.Context) error {
	m := &n.early.marks
	m.mu.Lock()
	m.mu.inUse = true
	m.mu.Unlock()
	var all sync.WaitGroup
	defer all.Wait()
	again := map[wire.NodeID]chan struct{}{}
	greet := func(id wire.NodeID) {
		call := again[id]
		if call == nil {
			call = make(chan struct{}, 1)
			again[id] = call
			all.Go(func() { n.greet(ctx, id, call) })
		}
		select {
		case call <- struct{}{}:
		default:
		}
	}
	for _, id := range admission(n).others() {
		greet(id)
	}
	all.Go(func() {
		for clock.Sleep(ctx, markEvery) == nil {
			n.tellAll(ctx)
		}
	})
	for {
		select {
		case id := <-m.calls:
			greet(id) // also one that this node does not know: it may have joined, and lead by now
		case <-ctx.Done():
			return nil
		}
	}
}

// greet tries to greet a node until it has, and at once when that one is heard from.
func (n marking) greet(ctx context.Context, id wire.NodeID, again <-chan struct{}) {
	for pause := askPause; ; pause = min(2*pause, greetPause) {
		select {
		case <-again:
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
		if company(n).removed(id) || n.meet(ctx, id) {
			return
		}
	}
}

// meet greets a node that may not be there, and tells whether that is done.
func (n marking) meet(ctx context.Context, id wire.NodeID) bool {
	m := &n.early.marks
	heard, err := n.say(ctx, id, 0, false)
	if err != nil {
		if n.mux.Metrics().Sought > 0 { // others reach this node, and may not be reached
			n.enter()
		}
		return false
	}
	if n.refuses(id, heard, m.told(id)) {
		return true
	}
	if err := n.raise(id); err != nil {
		// A full disk is no reason to stay away.
		n.env.Logger.Warn("a new mark of this node's disk could not be written: an old copy of it may not be noticed", "error", err)
	} else if _, err := n.say(ctx, id, m.told(id), true); err != nil {
		return false
	}
	m.meet(id)
	n.enter()
	return true
}

// enter takes the node's place among the others, which another process may have that has
// the right disk: so it comes after the first greeting.
func (n marking) enter() { n.mux.Enter(admission(n).others()...) }

// tellAll tells a new mark to all who were greeted. No two of a node run at once, so whoever
// has heard that mark before heard it from another process with a copy of the disk.
func (n marking) tellAll(ctx context.Context) {
	m := &n.early.marks
	met := slices.DeleteFunc(slices.Sorted(maps.Keys(m.whom())), company(n).removed)
	if len(met) == 0 {
		return
	}
	if err := n.raise(met...); err != nil {
		n.env.Logger.Warn("a new mark of this node's disk could not be written: an old copy of it may not be noticed", "error", err)
		return
	}
	var all sync.WaitGroup
	for _, id := range met {
		all.Go(func() {
			now := m.told(id)
			if heard, err := n.say(ctx, id, now, false); err == nil {
				n.refuses(id, heard, now-1)
			}
		})
	}
	all.Wait()
}

// say tells a node a mark of this one's disk, or none, and returns what it had heard before.
func (n marking) say(ctx context.Context, id wire.NodeID, mark uint64, keep bool) (identity.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, askStores)
	defer cancel()
	a := admission(n)
	said := a.tell(n.cfg.Node, false)
	said.Mark, said.Keep = &identity.Mark{Store: said.Store, Generation: said.Generation, Number: mark}, keep
	question, err := said.Encode()
	if err != nil {
		return identity.Answer{}, err
	}
	return a.askOne(ctx, id, question)
}

// refuses ends the node if another one has heard a later mark of its disk than this.
func (n marking) refuses(id wire.NodeID, heard identity.Answer, told uint64) bool {
	view := identity.View{
		Dir: n.cfg.Dir, Cluster: n.cfg.Cluster, Self: n.cfg.Node, Directory: identity.Directory{Identity: *n.early.identity.Load()},
		Answers: map[wire.NodeID]identity.Answer{id: {Mark: heard.Mark, Removed: heard.Removed}}, Told: map[wire.NodeID]uint64{id: told},
	}
	why := view.Decide().Why
	switch {
	case view.Outlived(), heard.Removed:
	case !slices.Contains(company(n).others(), id) && heard.Mark != nil && heard.Mark.Store != view.Directory.Identity.Store &&
		heard.Mark.Generation >= view.Directory.Identity.Generation:
		why = fmt.Sprintf("node %s has joined cluster %s and knows another disk of this node: mount that, and name all nodes in bootstrap.nodes", id, n.cfg.Cluster)
	default:
		return false
	}
	n.early.marks.refuse()
	n.parts.fail(errors.New(why))
	return true
}

// raise writes a new mark for some nodes down, before they are told.
func (n marking) raise(ids ...wire.NodeID) error {
	return n.write(func(kept *identity.Marks) {
		for _, id := range ids {
			kept.Told[id]++
		}
	})
}

// write writes the marks as they are now, after a change.
func (n marking) write(change func(*identity.Marks)) error {
	m := &n.early.marks
	m.writing <- struct{}{}
	defer func() { <-m.writing }()
	m.mu.Lock()
	change(&m.mu.kept)
	now := m.mu.kept.Clone()
	m.mu.Unlock()
	return now.Save(n.env.FS, n.cfg.Dir)
}

// answer hears another node's mark, and returns what was heard before. It is written down with
// this node's next own one, if not at once. A process without the node's data cannot say what the
// node has heard: an old copy would take that for "nothing later", and count past it.
func (n marking) answer(from wire.NodeID, said identity.Answer) ([]byte, error) {
	if !n.early.whole.Load() {
		return nil, wire.Errorf(wire.CodeUnavailable, "", "node %s does not have its data yet", n.cfg.Node)
	}
	m := &n.early.marks
	if !m.whom()[from] {
		m.call(from)
	}
	a := identity.Answer{Mark: m.heard(from)}
	m.mu.Lock()
	write := m.mu.kept.Hear(from, *said.Mark) && said.Keep && m.mu.inUse
	m.mu.Unlock()
	if write {
		if err := n.write(func(*identity.Marks) {}); err != nil {
			n.env.Logger.Warn("a mark of another node's disk could not be written: an old copy of it may not be noticed", "peer", from, "error", err)
		}
	}
	return a.Encode()
}

// heard returns the highest mark that was heard of a node's store, or nil.
func (m *marks) heard(of wire.NodeID) *identity.Mark {
	m.mu.Lock()
	defer m.mu.Unlock()
	if mark, ok := m.mu.kept.Heard[of]; ok {
		return &mark
	}
	return nil
}

// told returns the highest mark that a node may have heard of this one's store.
func (m *marks) told(id wire.NodeID) uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.mu.kept.Told[id]
}

// allTold returns that for all nodes.
func (m *marks) allTold() map[wire.NodeID]uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return maps.Clone(m.mu.kept.Told)
}

// call notes that a node is there which was not greeted yet.
func (m *marks) call(id wire.NodeID) {
	select {
	case m.calls <- id:
	default:
	}
}

// whom returns the nodes that raft may speak with.
func (m *marks) whom() map[wire.NodeID]bool {
	if met := m.met.Load(); met != nil {
		return *met
	}
	return nil
}

func (m *marks) meet(id wire.NodeID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.mu.refused {
		return
	}
	met := map[wire.NodeID]bool{id: true}
	maps.Copy(met, m.whom())
	m.met.Store(&met)
}

func (m *marks) refuse() {
	m.mu.Lock()
	m.mu.refused = true
	m.met.Store(nil)
	m.mu.Unlock()
	m.leave()
}

// greeted is raft's network as far as nodes were greeted.
type greeted struct {
	raftnet.Network
	marks *marks
}

var errNotGreeted = errors.New("it was not told this node's mark yet")

// Send implements raftnet.Network.
func (g *greeted) Send(to wire.NodeID, shard wire.ShardID, frame []byte, u raftnet.Urgency) error {
	if !g.marks.whom()[to] {
		return errNotGreeted
	}
	return g.Network.Send(to, shard, frame, u)
}

// Receive implements raftnet.Network.
func (g *greeted) Receive(shard wire.ShardID, deliver func(from wire.NodeID, frame []byte)) {
	if deliver == nil {
		g.Network.Receive(shard, nil)
		return
	}
	g.Network.Receive(shard, func(from wire.NodeID, frame []byte) {
		if g.marks.whom()[from] {
			deliver(from, frame)
		} else {
			g.marks.call(from)
		}
	})
}
