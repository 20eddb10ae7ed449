package state

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Devices do not subscribe to all conversations, so a device receives changes of calls through its user's log. That log
// might be in another shard, so each change is sent through the outbox, the durable queue between slots. A new outbox
// row replaces any undelivered row for the same conversation and user. The new row must therefore also carry the call
// ids of the row that it replaces.

// maxUndeliveredCalls bounds the call ids in one outbox row. Once a row has this many, new calls are refused. The ids
// of calls that are already ringing can still be added.
const maxUndeliveredCalls = 100

// usersToNotify returns the users to notify when the state of some invitees changes.
func (c *Call) usersToNotify(invitees []wire.UserID) []wire.UserID {
	return slices.DeleteFunc(append([]wire.UserID{c.Caller}, invitees...), func(u wire.UserID) bool { return u == Erased || c.hiddenFrom(u) })
}

// notify queues an outbox row for each user. The row reports that the call has changed, and whether any call in the
// conversation is still ringing for that user.
func (c *Call) notify(t *txn, conv *conversation, users []wire.UserID) {
	var ringing []*Call
	if conv.head.flags&headGone == 0 {
		ringing = ringingCalls(t, conv.scope)
	}
	atLevel18 := t.AtLevel(notificationsLevel) // from level 18, OnlineOnly calls count as ringing too, so that blocks and bans can stop them
	for _, user := range users {
		ids := undeliveredCalls(t, conv, user)
		if !slices.Contains(ids, c.ID) {
			ids = append(ids, c.ID)
		}
		n := kernel.OutboxNote{Body: []byte(strings.Join(ids, " "))}
		n.On = slices.ContainsFunc(ringing, func(call *Call) bool { return (atLevel18 || !call.OnlineOnly) && call.involves(user) })
		if atLevel18 && n.On && c.stateOf(user) == CallRinging {
			n.By = c.Caller
		}
		enqueueNote(t, conv.scope, OutboxCalls, n, user)
	}
}

// undeliveredCalls returns the call ids in the outbox row that has yet to reach the user's slot.
func undeliveredCalls(t *txn, conv *conversation, user wire.UserID) []string {
	n := t.PendingNote(&kernel.OutboxRef{Kind: OutboxCalls, App: conv.scope.App, Conversation: conv.id(), User: user})
	return strings.Fields(string(n.Body))
}

// userCalls is a row in a user's slot. It marks a conversation in which the user has a ringing call. Below format level
// 18, a destroyed conversation does not report the end of its calls, so the row could stay forever. A timer therefore
// deletes the row once no call can still be ringing.
type userCalls struct{ Expires int64 }

func (u *userCalls) fields(f *fieldCodec) { f.values(&u.Expires) }

// applyCalls applies an [OutboxCalls] row in the user's slot. It returns false for a row that is outdated or repeated.
// The row's field On is set if a call is still ringing, and its field By may name the caller.
func applyCalls(t *txn, o *kernel.OutboxRow) bool {
	if !t.News(&o.OutboxRef) {
		return false
	}
	u, row := t.user(o.App, o.User), userCalls{}
	key := u.scope.Name(nil, tableUserCalls, string(o.Conversation))
	if loadRow(t, key, &row) {
		t.Delete(key)
		t.ClearTimer(row.Expires, timerUserCalls, key)
	}
	if o.On {
		row.Expires = t.Stamp + MaxCallTimeoutMillis
		t.Put(key, encodeRow(&row))
		t.SetTimer(row.Expires, timerUserCalls, key)
	}
	if o.By != "" && loadContact(t, u.scope, o.By).Blocks { // the block was added after the caller's node had checked for it
		queueCallStop(t, u.scope, o.Conversation, o.By)
	}
	if o.On && u.head.bannedAt(t.Stamp) && t.AtLevel(notificationsLevel) { // the ban arrived before this row
		queueCallStop(t, u.scope, o.Conversation, "")
	}
	for id := range strings.FieldsSeq(string(o.Body)) {
		u.append(t, &Entry{Kind: EntryCallChanged, Conversation: o.Conversation, Tag: id})
	}
	u.write(t)
	return true
}
