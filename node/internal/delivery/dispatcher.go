package delivery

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
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// round is how many entries, or conversations, one round is about, after which the
	// place is noted. A packed entry of the raft log may have some more.
	round = 250
	// retried is how many letters are tried at a time.
	retried = 64
)

// dispatcher delivers a shard's events to one sink of one app. A send writes nothing for the sinks, because
// the conversation's log already has the event:
//
//  1. Every replica remembers in memory which conversations have had entries recently.
//  2. In each round, the leader reads their logs and delivers the entries.
//  3. It then advances the sink's cursor, with one command for hundreds of conversations.
//
// A new leader continues from the cursor. If its memory does not reach back that far, it searches for
// conversations that have grown since. So a crash repeats a few events and loses none.
//
// A conversation whose delivery fails, or takes longer than slowAfter, goes into the retry queue, and
// the cursor moves on without it. Retries run beside the rounds, so they hold nobody up.
type dispatcher struct {
	r       *Conversations
	key     key
	outlet  eventsink.Sink
	logs    logs
	propose Propose
	since   kernel.Record // what is older is not told, unless the shard has a place for the outlet
	told    chan struct{} // there may be something
	decided atomic.Bool   // some letters may have to be told again
	hurried atomic.Bool   // what is late is tried without waiting any longer

	place   outlet.Place
	behind  atomic.Pointer[outlet.Place] // the same, for others
	late    waiting
	reached map[wire.ConversationID]reached
	sifted  sifted

	running    sync.WaitGroup
	finished   chan *task
	background background
	done       []*task // of the background, not settled yet
}

// logs reads the logs of a [source].
type logs interface {
	Last(state.LogKey) (state.Position, error)
	ReadLog(state.LogQuery) (state.LogPage, error)
	Grown(app wire.AppID, after wire.ConversationID, since int64, f func(wire.ConversationID, wire.Offset) bool) error
}

// reached is how far a conversation was told, where that may be beyond the place.
type reached struct {
	offset wire.Offset
	index  uint64 // entries of the raft log after this one have nothing up to the offset
}

// newDispatcher is called with the lock of the replica.
func newDispatcher(r *Conversations, k key, o eventsink.Sink, propose Propose) *dispatcher {
	t := &dispatcher{r: r, key: k, outlet: o, logs: r.state, propose: propose, since: r.since[k], told: make(chan struct{}, 1)}
	if k.source().people {
		t.logs = r.state.PeopleEvents
	}
	return t
}

// wake has the teller look again.
func (t *dispatcher) wake() {
	select {
	case t.told <- struct{}{}:
	default:
	}
}

// run works until the context ends.
func (t *dispatcher) run(ctx context.Context) {
	for ctx.Err() == nil {
		err := t.lead(ctx)
		if ctx.Err() != nil {
			return
		}
		t.r.opts.Logger.Warn("what is new in a shard is not told outside; that is tried again in a moment",
			"app", t.key.app, "outlet", t.key.name, "error", err)
		_ = clock.Sleep(ctx, pause)
	}
}

// lead begins where the last leader has ended.
func (t *dispatcher) lead(ctx context.Context) error {
	place, rows, err := t.r.place(t.key)
	if err != nil {
		return err
	}
	t.stand(place)
	t.late, t.reached = newWaiting(rows), map[wire.ConversationID]reached{}
	for _, r := range place.Edge {
		t.reached[r.Conversation] = reached{r.Offset, place.Upto + 1}
	}
	t.decided.Store(true)
	t.finished, t.background, t.done = make(chan *task, atOnce), background{}, nil
	ctx, stop := context.WithCancel(ctx)
	defer t.running.Wait()
	defer stop()
	if b := t.r.backlog(t.key.source()); b != nil && t.place.Moves == 0 { // it begins where this node learned of it
		upto, stamp := b.beginning()
		if err := t.move(ctx, &outlet.Move{Upto: max(upto, t.since.Applied), Time: max(stamp, t.since.Stamp)}); err != nil {
			return err
		}
	}
	for ctx.Err() == nil {
		if err := t.storeTypes(ctx); err != nil {
			return err
		}
		more, err := t.work(ctx)
		if err != nil {
			return err
		}
		if !more {
			t.wait(ctx)
		}
	}
	return ctx.Err()
}

// storeTypes has the shard record what a [peopleevent.Sink] wants. It reads the stored cursor, because
// without one no event would come whose delivery could notice that.
func (t *dispatcher) storeTypes(ctx context.Context) error {
	sink, ok := t.outlet.(peopleevent.Sink)
	if !ok {
		return nil
	}
	stored, err := t.r.state.Outlets.Place(t.key.app, t.key.name)
	if err != nil || stored.Types == sink.Types() {
		return err
	}
	return t.move(ctx, &outlet.Move{Types: sink.Types()})
}

// wait returns when there may be something to do.
func (t *dispatcher) wait(ctx context.Context) {
	if len(t.done) > 0 {
		return
	}
	var due <-chan time.Time
	if next, some := t.late.next(&t.background); some {
		timer := time.NewTimer(time.Until(next))
		defer timer.Stop()
		due = timer.C
	}
	select {
	case <-t.told:
	case k := <-t.finished:
		t.receive(k)
	case <-due:
	case <-ctx.Done():
	}
}

// work is one round: what is new, and what has come of what was tried again. It says
// whether there may be more.
func (t *dispatcher) work(ctx context.Context) (more bool, err error) {
	m := &outlet.Move{}
	if err := t.retry(ctx, m); err != nil {
		return false, err
	}
	var tasks []*task
	if b := t.r.backlog(t.key.source()); b != nil && !t.full() {
		events, wanted, ok := t.next(ctx, b)
		if !ok {
			if err := t.do(ctx, nil, m); err != nil {
				return false, err
			}
			return true, t.search(ctx)
		}
		tasks = t.tasks(wanted)
		if n := len(events); n > 0 {
			m.Upto, m.Time, m.Edge, more = events[n-1].index, events[n-1].stamp, edge(events, &t.place), true
		}
	}
	return more, t.do(ctx, tasks, m)
}

// edge says how far the conversations are that had something in the last millisecond, which
// may have begun in the round before.
func edge(events []event, before *outlet.Place) []outlet.Reached {
	of := map[wire.ConversationID]wire.Offset{}
	if before.Time == events[len(events)-1].stamp {
		for _, r := range before.Edge {
			of[r.Conversation] = r.Offset
		}
	}
	for last := len(events) - 1; last >= 0 && events[last].stamp == events[len(events)-1].stamp; last-- {
		if e := &events[last]; e.offset > of[e.id] {
			of[e.id] = e.offset
		}
	}
	if len(of) > outlet.MaxEdge {
		return nil
	}
	all := make([]outlet.Reached, 0, len(of))
	for _, id := range slices.Sorted(maps.Keys(of)) {
		all = append(all, outlet.Reached{Conversation: id, Offset: of[id]})
	}
	return all
}

// full tells whether so many conversations are late that no other one may be.
func (t *dispatcher) full() bool { return len(t.late) > outlet.MaxLate-4*round }

// do does tasks, and notes what came of them.
func (t *dispatcher) do(ctx context.Context, tasks []*task, m *outlet.Move) error {
	if mutant.On(mutant.NotedBeforeTold) && m.Upto != 0 { // a planted bug, see package mutant
		if err := t.move(ctx, &outlet.Move{Upto: m.Upto, Time: m.Time, Edge: m.Edge}); err != nil {
			return err
		}
		m.Upto = 0
	}
	t.tell(ctx, tasks, m)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if m.Upto == 0 && len(m.Late)+len(m.Told)+len(m.Letters)+len(m.Arrived) == 0 {
		return nil
	}
	return t.move(ctx, m)
}

// tasks makes one task of all that a conversation had.
func (t *dispatcher) tasks(events []event) []*task {
	var all []*task
	of := map[wire.ConversationID]*task{}
	for i := range events {
		e := &events[i]
		if l := t.late[e.id]; l != nil {
			l.noteGrowth() // it is told with what it could not be told before
			continue
		}
		if e.offset <= t.reached[e.id].offset {
			continue
		}
		k := of[e.id]
		if k == nil {
			k = &task{id: e.id, after: max(e.before, t.reached[e.id].offset), pages: 1}
			of[e.id] = k
			all = append(all, k)
		}
		k.upto, k.gone = e.offset, e.gone
	}
	return all
}

// reach remembers how far a conversation was told, until the place is there.
func (t *dispatcher) reach(k *task) {
	t.reached[k.id] = reached{k.told, t.r.state.Record().Applied}
}

// search tells what the conversations of the app have had since the time of the place. It
// is for a replica that does not know it by heart.
func (t *dispatcher) search(ctx context.Context) error {
	now, upto := t.r.follow(), t.place.Upto
	for _, part := range t.place.Told(t.r.state.Slots()) {
		// Entries after a rewind have earlier times than a cursor from before it.
		rewound := now.Jumps.To != 0 && (part.Time > now.Stamp || upto <= now.Jumps.Index)
		if rewound && !mutant.On(mutant.CursorStaysAhead) { // a planted bug, see package mutant
			part.Time = min(part.Time, now.Jumps.To)
		}
		if err := t.searchIn(ctx, part); err != nil {
			return err
		}
	}
	return t.move(ctx, &outlet.Move{Upto: now.Applied, Time: now.Stamp})
}

func (t *dispatcher) searchIn(ctx context.Context, part outlet.Part) error {
	for last := wire.ConversationID(""); ; {
		var tasks []*task
		found := 0
		err := t.logs.Grown(t.key.app, last, part.Time, func(id wire.ConversationID, behind wire.Offset) bool {
			last = id
			if l := t.late[id]; l != nil {
				l.noteGrowth()
			} else if isTold(id) && part.Slots.Contains(peopleevent.SlotOf(t.key.app, t.key.name, id)) {
				tasks = append(tasks, &task{id: id, after: max(behind, t.reached[id].offset), pages: 1})
			}
			found++
			return found < round
		})
		if err != nil || found == 0 {
			return err
		}
		if err := t.do(ctx, tasks, &outlet.Move{}); err != nil {
			return err
		}
		for first := true; first || t.full(); first = false {
			if !first {
				t.wait(ctx)
			}
			m := &outlet.Move{}
			if err := t.retry(ctx, m); err != nil {
				return err
			}
			if err := t.do(ctx, nil, m); err != nil {
				return err
			}
		}
	}
}

// caughtUp reports whether a move only advances the cursor, to the newest event. The Raft entry of the
// next event then takes the move along.
func (t *dispatcher) caughtUp(m *outlet.Move) bool {
	b := t.r.backlog(t.key.source())
	if b == nil || m.Upto == 0 || m.After == 0 || len(t.late)+len(m.Late)+len(m.Told)+len(m.Letters)+len(m.Arrived) > 0 {
		return false
	}
	events, known := b.after(m.Upto, 1, t.r.state.Reloads())
	return known && len(events) == 0
}

// move notes what was told. It is tried until it is clear whether it was noted: what was told
// would be told again.
func (t *dispatcher) move(ctx context.Context, m *outlet.Move) error {
	m.Shard, m.Name, m.After = t.r.state.Slots().First, t.key.name, t.place.Moves
	propose := t.propose
	// A crash repeats what the cursor does not cover yet. Push sinks, which sift, would show that to
	// users, and they save few cursors anyway.
	if _, sifts := t.outlet.(eventsink.Filter); !sifts && t.r.opts.Background != nil && t.caughtUp(m) {
		propose = t.r.opts.Background
	}
	for unclear := false; ; unclear = true {
		err := propose(ctx, t.key.app, m)
		place, failed := t.r.state.Outlets.Place(t.key.app, t.key.name)
		if failed != nil {
			return failed
		}
		refused, _ := errors.AsType[*kernel.RefusedError](err)
		ours := refused != nil && refused.Refusal == kernel.Conflict && unclear && place.Moves == m.After+1 && place.Upto >= m.Upto
		if err == nil || ours {
			t.stand(place)
			maps.DeleteFunc(t.reached, func(_ wire.ConversationID, r reached) bool { return r.index <= place.Upto })
			return nil
		}
		if refused != nil && refused.Refusal != kernel.Backlogged || clock.Sleep(ctx, pause/4) != nil {
			return fmt.Errorf("save the delivery cursor: %w", err)
		}
	}
}
