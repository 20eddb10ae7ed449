package route

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/histogram"
	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/failfast"
	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/internal/tracing"
	"github.com/quorate/quorate/shard"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Replica is what a router needs of a shard's replica on its own node.
// *shard.Replica is one.
type Replica interface {
	Submit(key uint64, command []byte, done func(shard.Outcome))
	StrongRead(ctx context.Context) (uint64, error)
	Leader() (node wire.NodeID, term uint64)
}

// Caller asks other nodes. The mux is one.
type Caller interface {
	// CallAsync asks and returns; done is called once.
	CallAsync(to wire.NodeID, method uint8, body []byte, done func(answer []byte, err error))
	Call(ctx context.Context, to wire.NodeID, method uint8, body []byte) ([]byte, error)
}

// Execute answers a query from the state of a shard's replica on this node.
// Enough is false when the replica has not applied the offset that the query asks
// for. When ctx is done, nobody waits for the answer any more.
type Execute func(ctx context.Context, s wire.ShardID, q Query) (response []byte, enough bool, err error)

// Options tune a Router. The zero value is ready to use.
type Options struct {
	// Tracer records the spans of messages. Nil: tracing is off.
	Tracer *tracing.Tracer
	// FirstPause and MaxPause bound the pause before a command is tried again
	// after there was no leader or no connection to it. It doubles, with
	// jitter. Default 20ms and 200ms.
	FirstPause, MaxPause time.Duration
}

func (o Options) withDefaults() Options {
	if o.FirstPause == 0 {
		o.FirstPause = 20 * time.Millisecond
	}
	if o.MaxPause == 0 {
		o.MaxPause = 200 * time.Millisecond
	}
	return o
}

// Router brings commands and queries to replicas.
type Router struct {
	self    wire.NodeID
	routes  Routes
	local   func(wire.ShardID) Replica // nil: no replica of it here
	calls   Caller
	execute Execute
	opts    Options

	hints   sync.Map // wire.ShardID to wire.NodeID: who led it last
	lagging sync.Map // wire.ShardID to wire.NodeID: who last said that it knows no leader
	closed  atomic.Bool
	pending atomic.Int64  // commands without an outcome
	ended   chan struct{} // none may be left
	lanes   lanes

	admissions sync.Map // wire.ShardID to *admission
	overloads  atomic.Uint64

	commands, queries histogram.Histogram // what they took
}

// Took is what commands and queries that began here have taken, without background commands.
type Took struct{ Commands, Queries histogram.Counts }

// Took returns what they have taken since the router was made.
func (r *Router) Took() Took { return Took{r.commands.Counts(), r.queries.Counts()} }

// Pending returns how many commands have no outcome yet.
func (r *Router) Pending() int64 { return r.pending.Load() }

// Routes says who owns a slot, as far as this node knows; false: the slot map is
// not known. [cluster.Table.Route] of the newest table is one.
type Routes func(wire.Slot) (cluster.Route, bool)

// New makes a router of the node. local returns the node's own replica of a
// shard, or nil.
func New(self wire.NodeID, routes Routes, local func(wire.ShardID) Replica, calls Caller, execute Execute, opts Options) *Router { //nolint:revive // five collaborators, each a different one
	return &Router{self: self, routes: routes, local: local, calls: calls, execute: execute, opts: opts.withDefaults(), ended: make(chan struct{}, 1)}
}

// Close fails what is waiting to be tried again, and what still comes, and waits for the
// rest.
func (r *Router) Close() {
	r.closed.Store(true)
	for r.pending.Load() > 0 {
		<-r.ended
	}
}

// Command is a command on its way to its shard's leader.
type Command struct {
	Slot     wire.Slot
	Key      uint64 // whom it counts for in the leader's queue, by shard.KeyOf or shard.BackgroundKey
	Encoded  []byte // by state.EncodeCommand; not changed after Submit
	Deadline time.Time
	// Done is called once, from any goroutine, and must not block. The error
	// is a *wire.Error.
	Done func(kernel.Result, error)
	// Sender is optional. Commands with the same Slot, Key and Sender keep their order when they are retried.
	Sender wire.UserID
}

// Submit sends a command to its shard's leader and returns.
func (r *Router) Submit(c Command) {
	r.pending.Add(1)
	t := &trip{Command: c, router: r, began: time.Now()}
	if !shard.IsBackground(c.Key) { // its delay is no sign of a queue
		t.admission = r.admissionOf(c.Slot)
	}
	if t.admission != nil {
		t.admission.pending.Add(1)
	}
	switch {
	case r.closed.Load():
		t.end(kernel.Result{}, wire.Errorf(wire.CodeClosed, "", "the node stops"))
	case c.Sender != "":
		r.lanes.submit(t)
	default:
		t.attempt("")
	}
}

// Propose is Submit for a caller that waits.
func (r *Router) Propose(ctx context.Context, slot wire.Slot, key uint64, encoded []byte) (kernel.Result, error) {
	if lost := failfast.Shard(ctx, slot); lost != nil {
		return kernel.Result{}, lost
	}
	type answer struct {
		result kernel.Result
		err    error
	}
	deadline, ok := ctx.Deadline()
	if !ok {
		deadline = time.Now().Add(10 * time.Second)
	}
	answers := make(chan answer, 1)
	r.Submit(Command{Slot: slot, Key: key, Encoded: encoded, Deadline: deadline, Done: func(res kernel.Result, err error) {
		answers <- answer{res, err}
	}})
	select {
	case a := <-answers:
		return a.result, a.err
	case <-ctx.Done():
		return kernel.Result{}, &wire.Error{Code: wire.CodeUnavailable, Text: "outcome unknown, try again", Err: ctx.Err()}
	}
}

// trip is one command's way, over as many attempts as it takes.
type trip struct {
	Command

	router    *Router
	admission *admission // of the first shard that was asked; nil: the slot map was unknown, or it is a background command
	began     time.Time
	asked     wire.NodeID // by the present attempt
	stale     bool        // it has met a shard that is split, merged or moved
	pauses    int
	redirects int

	lane    *lane  // nil without a sender
	arrival uint64 // its number in the lane
	held    bool   // it has waited in a held lane
}

func (t *trip) expired() bool { return !time.Now().Before(t.Deadline) }

// start makes an attempt for the command's lane: at the lane's target, or at the likely leader without one.
func (t *trip) start(to target) {
	switch {
	case t.held && (t.router.closed.Load() || t.expired()):
		t.end(kernel.Result{}, wire.Errorf(wire.CodeUnavailable, "", "outcome unknown, try again: no leader was reached in time"))
	case to.node == "":
		t.attempt("")
	default:
		t.send(to.route, to.node)
	}
}

// attempt asks the node given, or the one that most likely leads.
func (t *trip) attempt(to wire.NodeID) {
	r := t.router
	route, ok := r.routes(t.Slot)
	if !ok {
		t.again(wire.Errorf(wire.CodeUnavailable, "", "the slot map is not known yet"))
		return
	}
	if to == "" {
		to = r.leader(route, t.pauses)
	}
	r.lanes.setTarget(t.lane, target{route, to})
	t.send(route, to)
}

func (t *trip) send(route cluster.Route, to wire.NodeID) {
	r := t.router
	t.asked = to
	if to == r.self {
		replica := r.local(route.Shard)
		if replica == nil {
			r.hints.CompareAndDelete(route.Shard, to)
			t.again(wire.Errorf(wire.CodeStaleRoute, "", "the shard is starting"))
			return
		}
		replica.Submit(t.Key, t.Encoded, func(o shard.Outcome) { t.outcome(route.Shard, o.Result, failure(o.Err)) })
		return
	}
	p := proposal{shard: route.Shard, epoch: route.Epoch, slot: t.Slot, key: t.Key, command: t.Encoded}
	r.calls.CallAsync(to, MethodPropose, p.encode(), func(answer []byte, err error) {
		if err != nil {
			t.outcome(route.Shard, kernel.Result{}, failure(err))
			return
		}
		result, err := decodeOutcome(answer)
		t.outcome(route.Shard, result, failure(err))
	})
}

// outcome ends the trip or tries again.
func (t *trip) outcome(s wire.ShardID, result kernel.Result, err *wire.Error) {
	if result.Refusal == kernel.Sealed {
		err = wire.Errorf(wire.CodeStaleRoute, "", "%s", result.Text)
	}
	if err == nil {
		if known, _ := t.router.hints.Load(s); known != t.asked { // storing costs more
			t.router.hints.Store(s, t.asked)
		}
		t.end(result, nil)
		return
	}
	switch err.Code {
	case wire.CodeNotLeader:
		if to, ok := t.router.Redirected(s, t.asked, err); ok && time.Now().Before(t.Deadline) && !t.router.closed.Load() {
			t.attemptSoon(to)
			return
		}
		t.again(err)
	case wire.CodeStaleRoute:
		t.router.hints.CompareAndDelete(s, t.asked)
		t.again(err)
	case wire.CodeUnavailable, wire.CodeClosed:
		t.again(err)
	case wire.CodeLimit:
		// A full queue is refused at once: to wait here would only move the queue.
		// The client asks again when it likes.
		t.end(kernel.Result{}, &wire.Error{Code: wire.CodeUnavailable, Text: err.Text, Err: err})
	default:
		t.end(kernel.Result{}, err)
	}
}

// attemptSoon follows a redirect. Two nodes that name each other are asked in
// turn with a pause, not in a loop on this goroutine's stack.
func (t *trip) attemptSoon(to wire.NodeID) {
	if t.router.lanes.requeue(t) {
		return
	}
	t.pauses++
	t.redirects++
	redirect := backoff.Policy{First: time.Millisecond, Max: min(64*time.Millisecond, t.router.opts.MaxPause)}
	time.AfterFunc(redirect.Delay(t.redirects-1), func() { t.attempt(to) })
}

// retryDelay returns the delay that follows n earlier ones, before jitter. It doubles at most eight times.
func (o Options) retryDelay(n int) time.Duration {
	return backoff.Policy{First: o.FirstPause, Max: o.MaxPause}.Delay(min(n, 8))
}

// again tries once more after a pause, unless there is no time left.
func (t *trip) again(cause *wire.Error) {
	if t.router.lanes.requeue(t) {
		return
	}
	o := t.router.opts
	pause := o.retryDelay(t.pauses)
	if t.stale = t.stale || cause.Code == wire.CodeStaleRoute; t.stale { // that is over in a moment
		pause = min(pause, o.FirstPause/4+time.Since(t.began)/8)
	}
	pause = backoff.Jitter(pause)
	if t.router.closed.Load() || time.Now().Add(pause).After(t.Deadline) {
		t.end(kernel.Result{}, &wire.Error{Code: wire.CodeUnavailable, Text: "outcome unknown, try again: " + cause.Text, Err: cause})
		return
	}
	t.pauses++
	time.AfterFunc(pause, func() { t.attempt("") })
}

func (r *Router) done() {
	if r.pending.Add(-1) > 0 || !r.closed.Load() {
		return
	}
	select {
	case r.ended <- struct{}{}:
	default:
	}
}

func (t *trip) end(result kernel.Result, err *wire.Error) {
	defer t.router.done()
	now := time.Now()
	defer t.router.lanes.remove(t, err == nil, now) // after Done, so that outcomes keep their order too
	if !shard.IsBackground(t.Key) {
		t.router.commands.Record(now.Sub(t.began))
	}
	t.router.opts.Tracer.Sent(t.Encoded, t.began, t.pauses, &result, err)
	if a := t.admission; a != nil {
		if err == nil && t.pauses == 0 && !t.held { // the wait for an election is no queue
			a.complete(now, now.Sub(t.began))
		}
		a.pending.Add(-1)
	}
	if err != nil {
		t.Done(kernel.Result{}, err)
		return
	}
	t.Done(result, nil)
}

// leader says which node to ask: the one this node's own replica follows, the
// last one that answered, or each of the shard's nodes in turn.
func (r *Router) leader(route cluster.Route, pauses int) wire.NodeID {
	if pauses%4 == 3 { // what is known has failed for a while: look around
		return route.Voters[rand.N(len(route.Voters))]
	}
	if replica := r.local(route.Shard); replica != nil {
		if node, _ := replica.Leader(); node != "" {
			return node
		}
	}
	hint, _ := r.hints.Load(route.Shard)
	if node, ok := hint.(wire.NodeID); ok && r.linked(node) {
		return node
	}
	return r.guess(route, pauses)
}

// guess picks a voter that is likely to know the leader. A node without a replica depends on it for
// requests that are sent only once, such as transient messages.
func (r *Router) guess(route cluster.Route, pauses int) wire.NodeID {
	lagging, _ := r.lagging.Load(route.Shard)
	likely := func(node wire.NodeID) bool { return lagging != node && r.linked(node) }
	if pauses == 0 && route.Preferred != "" && likely(route.Preferred) {
		return route.Preferred
	}
	for i := range route.Voters {
		if node := route.Voters[(pauses+i)%len(route.Voters)]; likely(node) {
			return node
		}
	}
	return route.Voters[pauses%len(route.Voters)]
}

// linked is false if the caller knows that it has no connection to a node.
func (r *Router) linked(node wire.NodeID) bool {
	links, ok := r.calls.(optional.Links[wire.NodeID])
	return !ok || node == r.self || links.Linked(node)
}

// Leader returns the node to ask first for the shard of a slot.
func (r *Router) Leader(slot wire.Slot) (wire.ShardID, wire.NodeID, bool) {
	route, ok := r.routes(slot)
	if !ok {
		return 0, "", false
	}
	return route.Shard, r.leader(route, 0), true
}

// Elected records that a node has announced itself as the new leader of a slot's shard.
func (r *Router) Elected(slot wire.Slot, leader wire.NodeID) {
	if route, ok := r.routes(slot); ok {
		r.hints.Store(route.Shard, leader)
	}
}

// Redirected takes what a node has answered that was asked as the leader of a
// shard, and tells whom to ask instead; false: the answer was another one, or
// names nobody.
func (r *Router) Redirected(s wire.ShardID, asked wire.NodeID, err error) (wire.NodeID, bool) {
	e, ok := errors.AsType[*wire.Error](err)
	if !ok || e.Code != wire.CodeNotLeader {
		return "", false
	}
	if e.Leader == "" || e.Leader == asked {
		r.hints.Delete(s)
		r.lagging.Store(s, asked)
		return "", false
	}
	r.hints.Store(s, e.Leader)
	return e.Leader, true
}

// failure turns what a replica or the mux says into what a client may know.
func failure(err error) *wire.Error {
	if err == nil {
		return nil
	}
	if e, ok := errors.AsType[*wire.Error](err); ok {
		return e
	}
	if moved, ok := errors.AsType[*shard.NotLeaderError](err); ok {
		return &wire.Error{Code: wire.CodeNotLeader, Text: "no leader of the shard was reached", Leader: moved.Leader, Err: err}
	}
	switch {
	case errors.Is(err, shard.ErrOverloaded):
		return &wire.Error{Code: wire.CodeLimit, Text: "the shard is busy, try again later", Err: err}
	case errors.Is(err, shard.ErrTooLarge):
		return &wire.Error{Code: wire.CodeInvalid, Text: "the command is too large", Err: err}
	case errors.Is(err, shard.ErrStorageFull):
		return &wire.Error{Code: wire.CodeStorageFull, Text: "storage full", Err: err}
	case errors.Is(err, shard.ErrUncertain), errors.Is(err, shard.ErrClosed), errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return &wire.Error{Code: wire.CodeUnavailable, Text: "outcome unknown, try again", Err: err}
	default:
		return &wire.Error{Code: wire.CodeUnavailable, Text: "try again", Err: err}
	}
}
