package state

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Devices do not follow all conversations, so calls reach them through their user's log. An outbox
// row replaces the undelivered one of its conversation and user, and therefore takes over its call ids.

// maxUndeliveredCalls is how many ids in one outbox row stop new calls. Those that ring may still be added.
const maxUndeliveredCalls = 100

// notified returns who is notified when the state of some invitees changes.
func (c *Call) notified(invitees []wire.UserID) []wire.UserID {
	return slices.DeleteFunc(append([]wire.UserID{c.Caller}, invitees...), func(u wire.UserID) bool { return u == Erased || c.hiddenFrom(u) })
}

// notify tells users that the call has changed, and whether a call still rings for them in the conversation.
func (c *Call) notify(t *txn, conv *conversation, users []wire.UserID) {
	var ringing []*Call
	if conv.head.flags&headGone == 0 {
		ringing = ringingCalls(t, conv.scope)
	}
	current := t.AtLevel(notificationsLevel) // blocks and bans must then find calls that are not listed, too
	for _, user := range users {
		ids := undeliveredCalls(t, conv, user)
		if !slices.Contains(ids, c.ID) {
			ids = append(ids, c.ID)
		}
		n := kernel.OutboxNote{Body: []byte(strings.Join(ids, " "))}
		n.On = slices.ContainsFunc(ringing, func(call *Call) bool { return (current || !call.OnlineOnly) && call.involves(user) })
		if current && n.On && c.stateOf(user) == CallRinging {
			n.By = c.Caller
		}
		note(t, conv.scope, OutboxCalls, n, user)
	}
}

func undeliveredCalls(t *txn, conv *conversation, user wire.UserID) []string {
	n := t.PendingNote(&kernel.OutboxRef{Kind: OutboxCalls, App: conv.scope.App, Conversation: conv.id(), User: user})
	return strings.Fields(string(n.Body))
}

// userCalls marks a conversation in which a user has a ringing call. It has a timer, because below
// format level 18 a destroyed conversation does not report the end of its calls.
type userCalls struct{ Expires int64 }

func (u *userCalls) fields(f *form) { f.of(&u.Expires) }

// takeCalls applies an [OutboxCalls] row in the user's slot.
func takeCalls(t *txn, o *kernel.OutboxRow) bool {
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
	if o.By != "" && loadContact(t, u.scope, o.By).Blocks { // the block came after the caller's node had looked
		noteCallStop(t, u.scope, o.Conversation, o.By)
	}
	if o.On && u.head.bannedAt(t.Stamp) && t.AtLevel(notificationsLevel) { // the ban has overtaken this row
		noteCallStop(t, u.scope, o.Conversation, "")
	}
	for id := range strings.FieldsSeq(string(o.Body)) {
		u.append(t, &Entry{Kind: EntryCallChanged, Conversation: o.Conversation, Tag: id})
	}
	u.write(t)
	return true
}
