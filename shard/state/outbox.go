package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// The kinds of outbox rows, with source and target. The numbers are on disk: add at
// the end, never renumber.
const (
	OutboxMembership kernel.OutboxKind = 1  // conversation to user: he is a member, or not any more
	OutboxBlock      kernel.OutboxKind = 2  // user to conversation: he does not want to be added, or does again
	OutboxWill       kernel.OutboxKind = 3  // user to conversation: his will, now that his last session is lost
	OutboxOffer      kernel.OutboxKind = 4  // conversation to the entry of its member set, the [UniqueKey] as user: it has these members now
	OutboxBan        kernel.OutboxKind = 5  // conversation to user: it keeps him out, who was no member, or does not any more
	OutboxChat       kernel.OutboxKind = 7  // conversation to user: it is warm, or how it stands for them
	OutboxApplicants kernel.OutboxKind = 8  // conversation to user: whether requests to join wait for their decision
	OutboxDecision   kernel.OutboxKind = 9  // conversation to user: what was decided on their request
	outboxInvitation kernel.OutboxKind = 16 // conversation to user: they are invited, or no longer
	OutboxBond       kernel.OutboxKind = 10 // pair to user: how they stand with the other
	OutboxCalls      kernel.OutboxKind = 13 // conversation to user: which of their calls have changed, and whether one rings
	OutboxCallStop   kernel.OutboxKind = 14 // user to conversation: a block or ban stops calls that ring there
	OutboxScheduled  kernel.OutboxKind = 15 // conversation to user: their scheduled messages have changed
)

// noteVersion is the row with the version of a conversation's last note: of an outbox row that
// tells of no entry, and so has no offset to go by.
type noteVersion struct{ Last uint64 }

func (n *noteVersion) fields(f *form) { f.of(&n.Last) }

// nextNote returns a version above all before. It follows the time, so it does not go back when
// the row is lost or erased.
func nextNote(t *txn, s kernel.Scope) uint64 {
	var n noteVersion
	key := s.Key(nil, tableNotes)
	loadRow(t, key, &n)
	n.Last = max(n.Last+1, t.Monotonic()<<10)
	t.Put(key, encodeRow(&n))
	return n.Last
}

// note tells a user something of a conversation, in place of what of its kind was not told yet.
func note(t *txn, s kernel.Scope, kind kernel.OutboxKind, n kernel.OutboxNote, user wire.UserID) {
	n.At = t.Stamp
	t.Note(&kernel.OutboxRow{
		OutboxRef:  kernel.OutboxRef{Kind: kind, App: s.App, Conversation: wire.ConversationID(s.Root), User: user, Version: nextNote(t, s)},
		OutboxNote: n,
	})
}

// membershipChange is what a conversation tells a user's slot. Its version is
// the offset of the entry that made it: a later change of the same member has
// a higher one.
type membershipChange struct {
	user   wire.UserID
	member bool        // true: is a member since offset; false: is none since
	offset wire.Offset // of the entry in the conversation log; the version
	stamp  int64
	by     wire.UserID // who did it; empty: the app or the cluster
	gone   bool        // the conversation was destroyed or expired
	reason []byte      // of a removal
}

// outboxMembership writes the row that tells the user's slot of a change; an
// unsent older one is replaced.
func outboxMembership(t *txn, c *conversation, m membershipChange) {
	t.Note(&kernel.OutboxRow{
		OutboxRef: kernel.OutboxRef{
			Kind: OutboxMembership, App: c.scope.App, Conversation: c.id(), User: m.user,
			Version: uint64(m.offset),
		},
		OutboxNote: kernel.OutboxNote{On: m.member, Gone: m.gone, At: m.stamp, By: m.by, Body: m.reason},
	})
}

// outboxFull tells whether too many rows wait for the users' slots for more to
// be added: the command must be refused with Backlogged.
func outboxFull(t *txn, c *conversation, users []wire.UserID) bool {
	return t.OutboxFull(kernel.OutboxRef{Kind: OutboxMembership, App: c.scope.App, Conversation: c.id()}, users)
}
