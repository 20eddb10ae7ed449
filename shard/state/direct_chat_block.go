package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// estranged refuses an actor who may not write to the other one of a pair. Silent says
// that they are not to know.
func estranged(r kernel.Reader, s kernel.Scope, actor wire.UserID, rules PairRules) (_ kernel.Refusal, silent bool) {
	if actor == "" || !IsPair(wire.ConversationID(s.Root)) {
		return kernel.None, false
	}
	b := loadBond(r, s)
	switch own, other := b.sides(actor); {
	case own.Blocks:
		return kernel.Blocked, false
	case rules&PairFriendsOnly != 0 && (!own.Friend || !other.Friend):
		return kernel.Forbidden, false
	case other.Blocks:
		return kernel.Blocked, rules&PairTellBlocked == 0
	default:
		return kernel.None, false
	}
}

// refuseEstranged is the answer to who is.
func refuseEstranged(r kernel.Refusal) kernel.Result {
	if r == kernel.Blocked {
		return kernel.Refuse(r, "one of the two blocks the other")
	}
	return kernel.Refuse(r, "only friends write to each other")
}

// Estranged tells whether a member may not tell a conversation anything because it is a pair
// that does not get along. Silent says that they are not to know.
func (s People) Estranged(r Reader, rules PairRules) (silent bool, err error) {
	if !IsPair(r.Conversation) {
		return false, nil
	}
	err = s.read(r, func(c reading, _ *Access) (refusal kernel.Refusal) {
		refusal, silent = estranged(c.v, c.scope, r.User, rules)
		return refusal
	})
	return silent, err
}

// maxDroppedLook bounds the dropped messages that one move of a cursor steps back over.
const maxDroppedLook = 1000

// beforeDropped lowers the target of a user's cursor until it is not on a message that their block
// has dropped. Its sender would otherwise see it as read. Past maxDroppedLook the target stays, so
// that the messages before the dropped ones can still be marked as read.
func (c *conversation) beforeDropped(t *txn, user wire.UserID, from, to wire.Seq) wire.Seq {
	seq := min(to, c.head.seq)
	for range maxDroppedLook {
		if seq <= from || c.head.journal.has(seq) { // a dropped message is targeted
			return seq
		}
		if m := loadMessage(t, c.scope, seq); m == nil || !m.Is(TraitDropped) || m.From == user {
			return seq
		}
		seq--
	}
	return to
}
