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

	KindSaveLarge kernel.Kind = 71 // a [Save] whose field Large is set
)

// Subject is the part of a shard's state machine that changes documents. The state machine calls it for the commands,
// timers and outbox rows that concern documents. An outbox row is a change that another slot has sent.
type Subject struct {
	*kernel.Txn

	// Queued is called when an [Event] is queued for delivery to the app's server. Hurried is called when the app
	// requests an immediate retry of an object's events. Either may be nil.
	Queued, Hurried func(Key)

	onChange func(Key)
}

// New returns a Subject that writes through t. It calls onChange for each document that is saved or deleted.
func New(t *kernel.Txn, onChange func(Key)) *Subject { return &Subject{Txn: t, onChange: onChange} }

// Command is a command about a document.
type Command interface {
	kernel.Command
	// apply executes or refuses the command, and returns its result.
	apply(s *Subject, h *kernel.Header) kernel.Result
}

// Apply executes or refuses a command, and returns its result.
func (s *Subject) Apply(c Command, h *kernel.Header) kernel.Result { return c.apply(s, h) }

// Sweep handles an expired timer by deleting the row of a void claim (see [Renounce]). It ignores timers of other
// kinds.
func (s *Subject) Sweep(w kernel.Timer) {
	if w.Kind == timerVoid {
		s.Delete(w.Row)
	}
}

// Take applies a row from another slot's outbox, and reports whether it changed anything.
func (s *Subject) Take(o *kernel.OutboxRow) bool { return applyFreed(s, o) }

// version returns the next version of a document. Versions derive from the Raft entry's time and index, so they are not
// reused even if the document is deleted and created again, unless that happens within the same millisecond.
func (s *Subject) version(old *Document) uint64 {
	const perMilli = 1 << 10 // distinct versions per millisecond
	now := s.Monotonic()*perMilli + s.Index%perMilli
	if old != nil {
		return max(now, old.Version+1)
	}
	return now
}
