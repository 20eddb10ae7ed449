package delivery

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/internal/tracing"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// ConversationOptions are what a [Conversations] stands on.
type ConversationOptions struct {
	Millis func() int64 // the wall clock
	Logger *slog.Logger
	Counts *Counts // nil: its own
	// Tracer records the spans of messages. Nil: tracing is off.
	Tracer *tracing.Tracer
	// Sure returns which outlets the apps have by now, also if this node was not told yet;
	// nil: that is not known.
	Sure func(context.Context) (map[wire.AppID][]eventsink.Sink, error)
	// Background saves a cursor that no event waits behind, and may delay that until the shard's next
	// entry. Nil: it is proposed like any other command.
	Background Propose
}

// Propose has the shard do something for an app. A refusal is an error.
type Propose func(ctx context.Context, app wire.AppID, c kernel.Command) error

// Conversations delivers the entries of one shard's logs to the sinks of all apps, while its replica leads.
// Its methods may be called from any goroutine.
//
//   - A conversation waits for a slow one for about a second, unless the sink is slow for very many.
//   - Undelivered entries stay in their logs; only their offsets are stored. After a day of retries they
//     become a dead letter.
//   - When a conversation is destroyed, its undelivered entries are dropped and only the destruction is
//     delivered. Imported entries are not delivered.
//   - The sink of package peopleevent gets that package's logs in place of conversations.
//
// Every replica tracks the recently active conversations in a [backlog]. The leader runs a [dispatcher] for
// each sink.
type Conversations struct {
	state *state.State
	opts  ConversationOptions

	heard atomic.Pointer[map[source]*backlog] // of the apps that have outlets

	mu          sync.Mutex
	outlets     map[wire.AppID][]eventsink.Sink
	leads       bool
	propose     Propose // nil: it has not begun, or has ended
	dispatchers map[key]*running
	ending      map[key]<-chan struct{} // tellers that were stopped, and when they have
	places      map[key]uint64          // how far they were told, as applied here
	since       map[key]kernel.Record   // where the shard was when this node learned of each outlet
	all         sync.WaitGroup

	forgetting context.CancelFunc // ends the last time that others were forgotten; nil: there was none
}

type key struct {
	app  wire.AppID
	name string
}

// source is the logs that some sinks of an app share: its conversations, or its events about people.
type source struct {
	app    wire.AppID
	people bool
}

func (k key) source() source { return source{k.app, k.name == peopleevent.SinkName} }

// backlog returns the backlog of a source, or nil if no sink reads it.
func (r *Conversations) backlog(s source) *backlog { return (*r.heard.Load())[s] }

// running is a teller at work.
type running struct {
	*dispatcher

	outlet eventsink.Sink
	stop   context.CancelFunc
	ended  chan struct{}
}

// NewConversations returns the outlets of a shard's replica. Nobody is told anything as yet.
func NewConversations(st *state.State, opts ConversationOptions) *Conversations {
	if opts.Counts == nil {
		opts.Counts = &Counts{}
	}
	r := &Conversations{state: st, opts: opts, dispatchers: map[key]*running{}, ending: map[key]<-chan struct{}{}, places: map[key]uint64{}}
	r.heard.Store(&map[source]*backlog{})
	return r
}

// Want says which outlets the apps have from now on. What is known of others is forgotten;
// nil: it is not known yet which there are.
func (r *Conversations) Want(outlets map[wire.AppID][]eventsink.Sink) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.outlets = outlets
	heard := map[source]*backlog{}
	for app, all := range outlets {
		for _, o := range all {
			s := key{app, o.Name()}.source()
			heard[s] = cmp.Or(r.backlog(s), &backlog{})
		}
	}
	r.heard.Store(&heard)
	now := r.follow() // whatever is applied from here on finds the new ones
	since := map[key]kernel.Record{}
	for app, all := range outlets {
		for _, o := range all {
			k := key{app, o.Name()}
			since[k] = now
			if known, ok := r.since[k]; ok {
				since[k] = known
			}
		}
	}
	r.since = since
	r.arrange()
}

// follow has the backlogs begin that have not, or that are of rows that were replaced.
func (r *Conversations) follow() kernel.Record {
	reloads, record := r.state.Reloads(), r.state.Record()
	for _, b := range *r.heard.Load() {
		b.follow(reloads, record.Applied, record.Stamp)
	}
	return record
}

// Applied notes what an entry has changed. It must be told of each one.
func (r *Conversations) Applied(a state.Applied) {
	if len(*r.heard.Load()) > 0 {
		r.addToBacklogs(&a, a.Appended, false)
		r.addToBacklogs(&a, a.PeopleEvents, true)
	}
	for _, m := range a.Outlets {
		r.moved(m)
	}
}

// addToBacklogs adds what a Raft entry has appended to the logs of one kind, and wakes their sinks.
func (r *Conversations) addToBacklogs(a *state.Applied, appended []state.Appended, people bool) {
	var last source
	for i := range appended {
		e := &appended[i]
		s := source{e.Log.App, people}
		b := r.backlog(s)
		if b == nil || !isTold(e.Log.Conversation) {
			continue
		}
		b.add(a, e, r.state.Reloads())
		if s != last {
			last = s
			r.wake(s)
		}
	}
}

// isTold tells whether an entry is of a conversation that those outside know. Users have logs,
// too, and what an app says to all of its users is in a conversation of the cluster's own.
func isTold(id wire.ConversationID) bool { return id != "" && id != state.BroadcastLog }

// moved takes it that an outlet was told something.
func (r *Conversations) moved(m state.OutletMoved) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if t := r.dispatchers[key{m.App, m.Name}]; t != nil && m.Decided {
		t.decided.Store(true)
		t.hurried.Store(true)
		t.wake()
	}
	if m.Upto == 0 {
		return
	}
	moved := key{m.App, m.Name}
	r.places[moved] = m.Upto
	least := m.Upto
	for _, o := range r.outlets[m.App] {
		if k := (key{m.App, o.Name()}); k.source() == moved.source() {
			least = min(least, r.places[k])
		}
	}
	if b := r.backlog(moved.source()); b != nil {
		b.told(least)
	}
}

// wake has the tellers of a source look again.
func (r *Conversations) wake(s source) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.leads {
		return
	}
	for _, o := range r.outlets[s.app] {
		if t := r.dispatchers[key{s.app, o.Name()}]; t != nil && t.key.source() == s {
			t.wake()
		}
	}
}

// Begin has what is new told from now on, if and when the replica leads.
func (r *Conversations) Begin(propose Propose) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.propose = propose
	r.arrange()
}

// Lead says whether the replica leads, and is ready.
func (r *Conversations) Lead(leads bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leads = leads
	r.arrange()
}

// Close ends the telling, and waits for that.
func (r *Conversations) Close() {
	r.Begin(nil)
	r.mu.Lock()
	if r.forgetting != nil {
		r.forgetting()
	}
	r.mu.Unlock()
	r.all.Wait()
}

// arrange has a teller at work for each outlet, if the replica leads, and no other one.
func (r *Conversations) arrange() {
	wanted := map[key]eventsink.Sink{}
	if r.leads && r.propose != nil {
		for app, outlets := range r.outlets {
			for _, o := range outlets {
				wanted[key{app, o.Name()}] = o
			}
		}
	}
	for k, t := range r.dispatchers {
		if wanted[k] != t.outlet {
			t.stop()
			r.ending[k] = t.ended
			delete(r.dispatchers, k)
		}
	}
	for k, o := range wanted {
		if r.dispatchers[k] == nil {
			r.start(k, o)
		}
	}
	if r.leads && r.propose != nil && r.outlets != nil {
		r.forgetOthers()
	}
}

// forgetOthers forgets what the shard knows of outlets that no app has any more.
func (r *Conversations) forgetOthers() {
	if r.forgetting != nil {
		r.forgetting()
	}
	ctx, stop := context.WithCancel(context.Background())
	r.forgetting = stop
	wanted, propose := r.outlets, r.propose
	r.all.Go(func() {
		for ctx.Err() == nil {
			err := r.forget(ctx, wanted, propose)
			if err == nil || ctx.Err() != nil {
				return
			}
			r.opts.Logger.Debug("outlets that nobody wants are still known; that is tried again in a moment", "error", err)
			_ = clock.Sleep(ctx, pause)
		}
	})
}

func (r *Conversations) forget(ctx context.Context, wanted map[wire.AppID][]eventsink.Sink, propose Propose) error {
	names, err := r.state.Outlets.Names()
	if err != nil {
		return err
	}
	if names = others(names, wanted); len(names) == 0 {
		return nil
	}
	// The last leader may have known of an outlet that this node has not heard of yet.
	sure, err := r.opts.Sure(ctx)
	if err != nil || sure == nil {
		return err
	}
	for app, of := range others(names, sure) {
		for _, name := range of {
			for {
				place, err := r.state.Outlets.Place(app, name)
				if err != nil || place.Moves == 0 {
					break
				}
				if err := propose(ctx, app, &outlet.Move{Shard: r.state.Slots().First, Name: name, After: place.Moves, End: true}); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// others returns the names that are of none of the outlets.
func others(names map[wire.AppID][]string, outlets map[wire.AppID][]eventsink.Sink) map[wire.AppID][]string {
	all := map[wire.AppID][]string{}
	for app, of := range names {
		for _, name := range of {
			if !slices.ContainsFunc(outlets[app], func(o eventsink.Sink) bool { return o.Name() == name }) {
				all[app] = append(all[app], name)
			}
		}
	}
	return all
}

// start starts a teller, when the one before has ended.
func (r *Conversations) start(k key, o eventsink.Sink) {
	ctx, stop := context.WithCancel(context.Background())
	t := &running{newDispatcher(r, k, o, r.propose), o, stop, make(chan struct{})}
	before := r.ending[k]
	delete(r.ending, k)
	r.dispatchers[k] = t
	r.all.Go(func() {
		defer close(t.ended)
		if before != nil {
			<-before
		}
		t.run(ctx)
	})
}

// pause is how long a teller rests after an error that is not the outlet's.
const pause = time.Second

// place reads how far an outlet was told.
func (r *Conversations) place(k key) (outlet.Place, []outlet.Late, error) {
	p, err := r.state.Outlets.Place(k.app, k.name)
	if err != nil || p.Late == 0 {
		return p, nil, err
	}
	late, err := r.state.Outlets.Late(k.app, k.name)
	return p, late, err
}
