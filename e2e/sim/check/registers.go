package check

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// maxSteps limits the linearizability search of one register. A search that exceeds it is reported as inconclusive.
const maxSteps = 30_000_000

// registers checks linearizability with Porcupine. Each user in each conversation is modeled as a register that holds
// their membership and read cursor. Porcupine searches for an order of the calls that explains every response.
//
// This covers A5 (strong reads and writes are linearizable), A8 for membership and A7 for cursors. All violations are
// reported as A5. Registers can be checked separately, because linearizability is compositional.
func registers(x *index) {
	for _, t := range x.order {
		if !t.hasMembers() {
			continue
		}
		ops := map[wire.UserID][]porcupine.Operation{}
		known := &highWater{}
		for _, i := range t.events {
			e := &x.h.Events[i]
			for _, a := range accessesOf(x, e, known) {
				ops[a.user] = append(ops[a.user], porcupine.Operation{Input: a, Call: a.from.At, Return: a.returns(), Metadata: i})
			}
			if seq := seqShown(e); seq > 0 {
				known.note(i, e.Until, seq, 0)
			}
		}
		for _, u := range slices.Sorted(maps.Keys(ops)) {
			search(x, t, u, ops[u])
		}
	}
}

func search(x *index, t *conversation, u wire.UserID, ops []porcupine.Operation) {
	ops = slices.DeleteFunc(ops, func(o porcupine.Operation) bool { // a read without a response constrains nothing
		a := o.Input.(access)
		return a.unknown && !a.kind.changes()
	})
	steps := 0
	model := porcupine.Model{
		Init: func() any { return register{} },
		Step: func(state, input, _ any) (bool, any) {
			if steps++; steps > x.maxSteps {
				return false, state
			}
			return input.(access).step(state.(register))
		},
	}
	ok := porcupine.CheckOperations(model, ops)
	switch {
	case ok:
	case steps > x.maxSteps:
		x.report("A5 unknown", nil, "the search for an order of %d calls about %s in %s was given up", len(ops), u, t.id)
	default:
		x.report("A5", counterexample(model, ops, &steps), "no order of calls explains what was told of %s in %s (the shortest begin of the history without one has these events at its end)", u, t.id)
	}
}

// counterexample finds the shortest prefix of the operations, in return order, that is not linearizable. It returns the
// last events of that prefix.
func counterexample(model porcupine.Model, ops []porcupine.Operation, steps *int) []int {
	byReturn := slices.Clone(ops)
	slices.SortStableFunc(byReturn, func(a, b porcupine.Operation) int {
		switch {
		case a.Return < b.Return:
			return -1
		case a.Return > b.Return:
			return 1
		default:
			return 0
		}
	})
	low, high := 0, len(byReturn) // invariant: byReturn[:high] is not linearizable
	for low < high {
		mid := (low + high) / 2
		*steps = 0
		if porcupine.CheckOperations(model, withOpen(byReturn, mid)) {
			low = mid + 1
		} else {
			high = mid
		}
	}
	var events []int
	for _, o := range byReturn[max(0, high-6):high] {
		events = append(events, o.Metadata.(int))
	}
	return events
}

// withOpen returns the first n calls to return, plus all calls that never returned.
func withOpen(byReturn []porcupine.Operation, n int) []porcupine.Operation {
	part := slices.Clone(byReturn[:n])
	for _, o := range byReturn[n:] {
		if o.Return == int64(forever) {
			part = append(part, o)
		}
	}
	return part
}

// register is the model state of one user in one conversation: their membership and read cursor.
//
// The cursor is in the range [low, high]. It is a range because an update is clamped to the conversation's last
// message, which may be unknown. A read raises low but does not lower high: a duplicate of the update from a lost
// connection may still arrive, and be clamped to a later message.
type register struct {
	in        bool
	low, high wire.Seq
}

// accessKind is the effect of an access on a register.
type accessKind int

const (
	addsNew       accessKind = iota // adds a user who was not a member
	adds                            // adds a user who may already be a member
	removes                         // removes a user who was a member
	isIn                            // observes that the user is a member
	isOut                           // observes that the user is not a member
	moves                           // advances the cursor to a position in [low, high]
	readsCursor                     // observes a member whose cursor is at low
	readsNoCursor                   // observes a non-member, or a member without a cursor
)

func (d accessKind) changes() bool { return d == addsNew || d == adds || d == removes || d == moves }

// access is the effect of one event on one user's register.
type access struct {
	user      wire.UserID
	kind      accessKind
	low, high wire.Seq
	unknown   bool // may take effect at any time after it began, or never
	from      interval
}

type interval struct{ At, Until int64 }

func (a access) returns() int64 {
	if a.unknown {
		return int64(forever)
	}
	return a.from.Until
}

func (a access) String() string { return fmt.Sprintf("%s %d %d", a.user, a.kind, a.low) }

// step is the sequential specification.
func (a access) step(r register) (bool, any) {
	if a.kind.changes() {
		return a.change(r)
	}
	switch a.kind {
	case readsCursor:
		if !r.in || a.low < r.low || a.low > max(r.low, r.high) {
			return false, r
		}
		return true, register{in: true, low: a.low, high: r.high}
	case readsNoCursor:
		return !r.in || r.low == 0, register{in: r.in}
	case isIn:
		return r.in, r
	default:
		return !r.in, r
	}
}

// change implements step for writes. A write with an unknown outcome may have no effect.
func (a access) change(r register) (bool, any) {
	switch {
	case a.kind == removes:
		return r.in || a.unknown, register{}
	case a.kind == moves && !r.in:
		return a.unknown, r
	case a.kind == moves:
		r.low, r.high = max(r.low, a.low), max(r.high, a.high, a.low)
		return true, r
	case r.in:
		return a.unknown || a.kind == adds, r
	default:
		return true, register{in: true}
	}
}

// accessesOf translates an event into accesses to the registers of its conversation.
func accessesOf(x *index, e *history.Event, known *highWater) []access {
	var all []access
	span := interval{int64(e.At), int64(e.Until)}
	add := func(d accessKind, users ...wire.UserID) {
		for _, u := range users {
			all = append(all, access{user: u, kind: d, unknown: e.Outcome == history.Unknown, from: span})
		}
	}
	switch {
	case e.Outcome == history.Refused:
		if e.Error == "not_member" && provesNonMember(e) {
			add(isOut, e.User)
		}
	case e.Op == history.OpCreate:
		add(adds, append(slices.Clone(e.Users), e.User)...)
	case e.Op == history.OpJoin:
		add(adds, e.User)
	case e.Op == history.OpAdd:
		add(addsNew, slices.DeleteFunc(slices.Clone(e.Users), func(u wire.UserID) bool { return u == e.User })...)
		if slices.Contains(e.Users, e.User) {
			add(adds, e.User)
		}
		add(isIn, e.Skipped...)
	case e.Op == history.OpRemove || e.Op == history.OpLeave:
		add(removes, e.Users...)
		add(isOut, e.Skipped...)
	case e.Op == history.OpMark:
		add(moves, e.User)
		all[0].low, all[0].high = markRange(e, known)
		if mayRepeat(e) && e.Outcome == history.OK {
			// A duplicate may be applied later. That normally has no effect, but it moves the cursor again if the
			// member has left and rejoined in between.
			again := all[0]
			again.unknown = true
			all = append(all, again)
		}
	case e.Outcome == history.OK:
		return append(all, readsOf(x, e, span)...)
	}
	return all
}

// repeatAfter is the minimum duration of a call that its node may have retried.
const repeatAfter = int64(250 * time.Millisecond)

// mayRepeat reports whether duplicates of a call may be in flight. That is possible if the client retried, or if the
// call took long enough for the node to retry.
func mayRepeat(e *history.Event) bool {
	return e.Try > 0 || int64(e.Until-e.At) >= repeatAfter
}

// provesNonMember reports whether a not_member error proves that the caller was not a member at some point during the
// call.
func provesNonMember(e *history.Event) bool {
	switch e.Op {
	case history.OpSend:
		return len(e.Message.Targets) == 0
	case history.OpHistory:
		return e.Strong
	case history.OpEdit, history.OpRecall, history.OpMark, history.OpCursors, history.OpUnread, history.OpLeave:
		return true
	default:
		return false
	}
}

// markRange returns the lowest and highest position to which an update can move a read cursor. The cursor is clamped to
// the last message at the time the update is applied. Only a lower bound for that message is known: the last one
// observed before the call began.
func markRange(e *history.Event, known *highWater) (low, high wire.Seq) {
	to := e.State.Cursors[0].Read
	return min(to, known.before(e.At).seq), to
}

// readsOf returns the register reads implied by a successful call that writes no register.
func readsOf(x *index, e *history.Event, span interval) []access {
	var all []access
	add := func(a access) {
		a.from = span
		all = append(all, a)
	}
	switch e.Op {
	case history.OpSend:
		if e.Try == 0 { // a retried send may have been applied at any attempt; so long an interval proves little and slows the search
			add(access{user: e.User, kind: isIn})
		}
	case history.OpEdit, history.OpRecall, history.OpUnread:
		add(access{user: e.User, kind: isIn})
	case history.OpHistory:
		if e.Strong {
			add(access{user: e.User, kind: isIn})
		}
	case history.OpMembers:
		everyone(x, e.Conversation, func(u wire.UserID) {
			d := isOut
			if slices.ContainsFunc(e.State.Members, func(m history.Member) bool { return m.User == string(u) }) {
				d = isIn
			}
			add(access{user: u, kind: d})
		})
	case history.OpCursors:
		everyone(x, e.Conversation, func(u wire.UserID) {
			a := access{user: u, kind: readsNoCursor}
			for _, c := range e.State.Cursors {
				if c.User == u {
					a.kind, a.low = readsCursor, c.Read
				}
			}
			if a.kind == readsNoCursor && u == e.User {
				add(access{user: u, kind: isIn})
			}
			add(a)
		})
	default: // reads no register
	}
	return all
}

// everyone calls f for each user who appears in the conversation's calls.
func everyone(x *index, id wire.ConversationID, f func(wire.UserID)) {
	for _, u := range x.conversations[id].users(x.h) {
		f(u)
	}
}

// users returns the sorted users who appear in the conversation's calls.
func (t *conversation) users(h *history.History) []wire.UserID {
	if t.cachedUsers != nil {
		return t.cachedUsers
	}
	seen := map[wire.UserID]bool{}
	for _, i := range t.events {
		e := &h.Events[i]
		for _, u := range append(slices.Clone(e.Users), e.User) {
			if u != "" && !seen[u] {
				seen[u] = true
				t.cachedUsers = append(t.cachedUsers, u)
			}
		}
	}
	slices.Sort(t.cachedUsers)
	return t.cachedUsers
}
