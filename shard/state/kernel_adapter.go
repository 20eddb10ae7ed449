package state

import (
	"fmt"
	"sync"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/wire"
)

// subjects implements [kernel.Subjects]. It dispatches commands, timers and outbox rows to the code for conversations,
// users and documents. Only the apply goroutine uses it.
type subjects struct {
	txn
	documents *document.Subject

	opts Options
	send SendMessage // reused for every send, which is by far the most frequent command
	done []*report   // reports of the entries applied since the last call of Done

	reports sync.Pool
}

var (
	_ kernel.Backfiller = (*subjects)(nil)
	_ kernel.Deferrer   = (*subjects)(nil)
	_ kernel.Repairer   = (*subjects)(nil)
)

// txn is the kernel's transaction, plus this package's caches and per-entry state.
type txn struct {
	*kernel.Txn

	conversations rowCache[conversation]
	members       rowCache[member]
	given         givenIDs
	rewrites      []rewrite          // message changes of the current command that have no log entry yet
	onInvalidate  func(Invalidation) // may be nil

	noPeopleEvents map[wire.AppID]bool // apps known to have no people events enabled

	past     *runs // cache for queries of an app's messages in time order
	pastGrew bool  // older messages were added or removed, so that cache must be cleared

	told *report // collects the current entry's changes for [Options.Applied]; nil without that hook
	sent *sentMessage
}

// rowCache hides a [kernel.Cache] behind an interface, so that importers do not compile its generic methods again.
type rowCache[V any] interface {
	Get(key []byte) *V
	Put(key []byte, v *V)
	Drop(key []byte)
	Rotate()
	Clear()
}

func newSubjects(t *kernel.Txn, opts Options, past *runs) *subjects {
	s := &subjects{opts: opts, txn: txn{
		Txn:           t,
		past:          past,
		onInvalidate:  opts.Invalidate,
		conversations: kernel.NewCache[conversation](opts.Conversations),
		members:       kernel.NewCache[member](opts.Members),
		given:         givenIDs{round: 1},

		noPeopleEvents: map[wire.AppID]bool{},
	}}
	s.documents = document.New(t, func(key document.Key) {
		if s.told != nil {
			s.told.Documents = append(s.told.Documents, key)
		}
	})
	s.documents.Queued = func(key document.Key) {
		if s.told != nil {
			s.told.Events = append(s.told.Events, key)
		}
	}
	s.documents.Hurried = func(key document.Key) {
		if s.told != nil {
			s.told.Hurried = append(s.told.Hurried, key.App)
		}
	}
	return s
}

// A command is a [kernel.Command] that this package applies.
type command interface {
	kernel.Command
	// apply either refuses the command or changes the state, and returns the result.
	apply(t *txn, h *kernel.Header) kernel.Result
}

// New implements [kernel.Subjects].
func (s *subjects) New(k kernel.Kind) kernel.Command {
	switch {
	case k == kindSendMessage:
		return &s.send
	case k == kernel.KindDeliverOutbox && s.told != nil:
		return &s.told.deliver
	default:
		return newCommand(k)
	}
}

// Apply implements [kernel.Subjects].
func (s *subjects) Apply(c kernel.Command, h *kernel.Header) kernel.Result {
	switch c := c.(type) {
	case command:
		result := c.apply(&s.txn, h)
		s.logRewrites()
		return result
	case document.Command:
		result := s.documents.Apply(c, h)
		s.recordReport(c, &result)
		return result
	case outlet.Command:
		if c.Of() == peopleevent.SinkName {
			delete(s.noPeopleEvents, h.App)
		}
		result := c.Apply(s.Txn, h)
		if s.told != nil && result.Refusal == kernel.None {
			m := OutletMoved{App: h.App, Name: c.Of()}
			if move, ok := c.(*outlet.Move); ok {
				m.Upto = move.Upto
			} else {
				m.Decided = true
			}
			s.told.Outlets = append(s.told.Outlets, m)
		}
		return result
	default:
		panic(fmt.Sprintf("bug: nothing applies a %T", c))
	}
}

// Sweep implements [kernel.Subjects].
//
//nolint:gocyclo // a flat table
func (s *subjects) Sweep(w kernel.Timer) kernel.Refusal {
	t := &s.txn
	defer t.logRewrites()
	switch w.Kind {
	case timerRoom:
		sweepRoom(t, w.Row)
	case timerCounters:
		sweepCounters(t, w.Row)
	case timerUndo:
		return sweepUndo(t, w)
	case timerDisappear, timerPoll:
		return sweepMessage(t, w)
	case timerScheduled:
		sweepScheduled(t, w)
	case timerExpire:
		return sweepExpired(t, w.Row)
	case timerRemove:
		return sweepRemoved(t, w.Row)
	case timerRetention:
		sweepRetention(t, w.Row)
	case timerCall:
		return sweepCall(t, w.Row)
	case timerUserCalls:
		t.Delete(w.Row)
	case timerListing:
		return sweepListing(t, w.Row)
	case timerTopics:
		return sweepTopics(t, w.Row)
	case timerStream:
		sweepStream(t, w.Row)
	case timerInvite:
		sweepInvite(t, w.Row)
	case timerBanned:
		sweepBanned(t, w.Row)
	case timerQuiet:
		sweepQuiet(t, w)
	case timerPeopleLog:
		sweepPeopleLog(t, w.Row)
	case timerMuted:
		sweepMuted(t, w.Row)
	default:
		s.documents.Sweep(w)
	}
	return kernel.None
}

// Take implements [kernel.Subjects].
func (s *subjects) Take(o *kernel.OutboxRow) bool {
	t := &s.txn
	defer t.logRewrites()
	switch o.Kind {
	case OutboxMembership:
		return takeMembership(t, o)
	case OutboxBlock:
		return takeBlock(t, o)
	case OutboxWill:
		return takeWill(t, o)
	case OutboxScheduled:
		return takeScheduled(t, o)
	case OutboxBan:
		return takeBan(t, o)
	case OutboxChat:
		return takeChat(t, o)
	case OutboxApplicants:
		return takeApplicants(t, o)
	case OutboxCalls:
		return takeCalls(t, o)
	case OutboxCallStop:
		return takeCallStop(t, o)
	case OutboxDecision:
		return takeDecision(t, o)
	case outboxInvitation:
		return takeInvitation(t, o)
	case OutboxBond:
		return takeBond(t, o)
	case document.OutboxFreed:
		return s.documents.Take(o)
	default:
		return takeOffer(t, o)
	}
}

// Begin implements [kernel.Subjects].
func (s *subjects) Begin() {
	if s.opts.Applied != nil {
		s.told = newReport(&s.reports, s.Index, s.Stamp)
	}
}

// End implements [kernel.Subjects].
func (s *subjects) End() {
	s.pastGrew = s.pastGrew || s.Jumps().Index == s.Index // after a clock rewind, new messages fall into cached time ranges
	if s.told != nil {
		s.told.Outbox, s.told.Timers = s.Outbox, s.Timers
		s.done = append(s.done, s.told)
	}
}

// Done implements [kernel.Subjects].
func (s *subjects) Done() func() {
	s.conversations.Rotate()
	s.members.Rotate()
	done := s.done
	s.told, s.sent, s.done = nil, nil, nil
	grew := s.pastGrew
	s.pastGrew = false
	if len(done) == 0 && !grew {
		return nil
	}
	return func() {
		if grew {
			s.past.clear()
		}
		for _, r := range done {
			s.opts.Applied(r.Applied)
			r.release(&s.reports)
		}
	}
}

// Forget implements [kernel.Subjects].
func (s *subjects) Forget() {
	s.conversations.Clear()
	s.members.Clear()
	s.given.forget()
	clear(s.noPeopleEvents)
	s.past.clear() // another replica's rows may include messages that the cache lacks
	s.told, s.sent, s.done = nil, nil, nil
}
