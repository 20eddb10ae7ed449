package document

import "github.com/quorate/quorate/shard/kernel"

// The kinds of commands.
const (
	KindSave     kernel.Kind = 64
	KindDelete   kernel.Kind = 65
	KindClaim    kernel.Kind = 66
	KindRenounce kernel.Kind = 67
	KindNotify   kernel.Kind = 68
	KindSettle   kernel.Kind = 69

	KindSaveLarge kernel.Kind = 71 // a [Save] with Large
)

// Subject changes documents, for a shard's state that calls it where a command, a timer
// or a row of an outbox is about one.
type Subject struct {
	*kernel.Txn

	// Queued is told of an object that has got an event, and Hurried of one whose app wants no event to
	// wait for a retry. Either may be nil.
	Queued, Hurried func(Key)

	changed func(Key)
}

// New returns the subject of a transaction. It tells which documents are others than
// before, or gone.
func New(t *kernel.Txn, changed func(Key)) *Subject { return &Subject{Txn: t, changed: changed} }

// Command is a command about a document.
type Command interface {
	kernel.Command
	// apply refuses or changes, and answers.
	apply(s *Subject, h *kernel.Header) kernel.Result
}

// Apply refuses or changes, and answers.
func (s *Subject) Apply(c Command, h *kernel.Header) kernel.Result { return c.apply(s, h) }

// Sweep does what a timer is for, if it is about documents.
func (s *Subject) Sweep(w kernel.Timer) {
	if w.Kind == timerVoid {
		s.Delete(w.Row)
	}
}

// Take is the effect of a row of another slot's outbox.
func (s *Subject) Take(o *kernel.OutboxRow) bool { return takeFreed(s, o) }

// version returns the version of a document that is changed now: no other one had it,
// not even one with the same id that was deleted since.
func (s *Subject) version(old *Document) uint64 {
	const perMilli = 1 << 10 // entries
	now := s.Monotonic()*perMilli + s.Index%perMilli
	if old != nil {
		return max(now, old.Version+1)
	}
	return now
}
