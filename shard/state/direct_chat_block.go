package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// directChatRefusal returns a refusal if the actor may not write to the other user of a direct chat, because of a block
// or because the two users are not friends. If silent is true, the refusal must be hidden from the actor.
func directChatRefusal(r kernel.Reader, s kernel.Scope, actor wire.UserID, rules PairRules) (_ kernel.Refusal, silent bool) {
	if actor == "" || !IsPair(wire.ConversationID(s.Root)) {
		return kernel.None, false
	}
	b := loadRelationship(r, s)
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

// refuseDirectChat returns the result, with an explanation, for a refusal from directChatRefusal.
func refuseDirectChat(r kernel.Refusal) kernel.Result {
	if r == kernel.Blocked {
		return kernel.Refuse(r, "one of the two blocks the other")
	}
	return kernel.Refuse(r, "only friends write to each other")
}

// Estranged returns a refusal as its error if a member may not write to a direct chat, because of a block or because
// the two users are not friends. If silent is true, the refusal must be hidden from the member.
func (s People) Estranged(r Reader, rules PairRules) (silent bool, err error) {
	if !IsPair(r.Conversation) {
		return false, nil
	}
	err = s.read(r, func(c conversationView, _ *Access) (refusal kernel.Refusal) {
		refusal, silent = directChatRefusal(c.v, c.scope, r.User, rules)
		return refusal
	})
	return silent, err
}

// maxDroppedScan bounds the dropped messages that one cursor move steps back over. A dropped message is one that only
// its sender sees, because the recipient blocks the sender.
const maxDroppedScan = 1000

// beforeDropped adjusts a move of the user's read or delivery cursor, so that the cursor does not stop on a dropped
// message from the other user. The sender would otherwise see the dropped message as read.
//
// The function steps back from the target, to, and returns the first position that is not such a message. It does not
// step back past the cursor's old position, from. If it finds maxDroppedScan dropped messages in a row, it gives up and
// returns the original target, so that the messages before them can still be marked as read.
func (c *conversation) beforeDropped(t *txn, user wire.UserID, from, to wire.Seq) wire.Seq {
	seq := min(to, c.head.seq)
	for range maxDroppedScan {
		if seq <= from || c.head.journal.has(seq) { // a message in the [journal] is visible to all members, so it was not dropped
			return seq
		}
		if m := loadMessage(t, c.scope, seq); m == nil || !m.Is(TraitDropped) || m.From == user {
			return seq
		}
		seq--
	}
	return to
}
