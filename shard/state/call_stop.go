package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// From format level 18, a ringing call stops if the invitee blocks the caller, if the caller is banned or removed, or
// if the conversation is deleted.
//
// A user's blocks, and their ban from the whole app, are stored in the user's slot. That slot also lists the
// conversations in which the user has ringing calls. After a block or such a ban, the slot sends an [OutboxCallStop] to
// each of those conversations through the outbox, the durable queue between slots.

// maxStoppedCallers bounds the blocked callers in one undelivered outbox row. Past this limit, the row keeps the
// callers who were added last.
const maxStoppedCallers = 100

// callStop is the body of an [OutboxCallStop].
type callStop struct {
	Banned  bool          // the user is banned from the app
	Blocked []wire.UserID // callers whom the user has blocked
}

func (s *callStop) fields(f *fieldCodec) {
	f.values(&s.Banned)
	listField(f, &s.Blocked)
}

// stopCallsOf stops the ringing calls from blockedCaller to a user, after the user has blocked that caller. An empty
// blockedCaller means that the user was banned from the app. In that case, the function stops the calls that the user
// has started.
func stopCallsOf(t *txn, user kernel.Scope, blockedCaller wire.UserID) {
	if !t.AtLevel(notificationsLevel) {
		return
	}
	prefix := user.Key(nil, tableUserCalls)
	for _, key := range keysOf(t, prefix, kernel.PrefixEnd(prefix), maxCallConversations) {
		queueCallStop(t, user, wire.ConversationID(key[len(prefix):]), blockedCaller)
	}
}

// queueCallStop queues an [OutboxCallStop] for one conversation, and merges it with any undelivered one. blockedCaller
// is as in stopCallsOf.
func queueCallStop(t *txn, user kernel.Scope, id wire.ConversationID, blockedCaller wire.UserID) {
	var stop callStop
	ref := kernel.OutboxRef{Kind: OutboxCallStop, App: user.App, Conversation: id, User: wire.UserID(user.Root), Version: t.markNonce()}
	if pending := t.PendingNote(&ref).Body; len(pending) > 0 {
		readRow(t, pending, &stop)
	}
	if blockedCaller == "" {
		stop.Banned = true
	} else if !slices.Contains(stop.Blocked, blockedCaller) {
		stop.Blocked = append(stop.Blocked[max(0, len(stop.Blocked)+1-maxStoppedCallers):], blockedCaller)
	}
	t.Note(&kernel.OutboxRow{OutboxRef: ref, OutboxNote: kernel.OutboxNote{At: t.Stamp, Body: encodeRow(&stop)}})
}

// applyCallStop applies an [OutboxCallStop] in the conversation's slot. It is idempotent.
func applyCallStop(t *txn, o *kernel.OutboxRow) bool {
	var stop callStop
	conv := t.conversation(conversationScope(o.App, o.Conversation))
	if conv.live(t.Stamp) != kernel.None || decodeRow(o.Body, &stop) != nil {
		return false
	}
	for _, call := range ringingCalls(t, conv.scope) {
		if stop.Banned && call.Caller == o.User {
			call.advance(t, conv, callStep{actor: call.Caller, users: call.Users(CallRinging), state: CallCancelled, noRecord: true})
		} else if slices.Contains(stop.Blocked, call.Caller) {
			call.block(t, conv, o.User)
		}
	}
	return true
}

// block hides the call from an invitee, if it is still ringing for them.
func (c *Call) block(t *txn, conv *conversation, user wire.UserID) {
	at := slices.IndexFunc(c.Invitees, func(i Invitee) bool { return i.User == user && i.State == CallRinging && !i.Blocked })
	if at >= 0 {
		c.Invitees[at].Blocked = true
		t.Put(callKey(conv.scope, true, c.ID), encodeRow(c))
		c.notify(t, conv, []wire.UserID{user})
	}
}

// isBlockedBy reports whether a user is an invitee who blocks the caller. The call may be nil.
func (c *Call) isBlockedBy(user wire.UserID) bool {
	return c != nil && slices.ContainsFunc(c.Invitees, func(i Invitee) bool { return i.Blocked && i.User == user })
}

// blockedAmong returns a bit mask in which bit i is set if users[i] blocks the caller. The log entry for a step of the
// call (its start, an answer or its end) stores the mask in the field [Entry.Until].
func (c *Call) blockedAmong(users []wire.UserID) (bits int64) {
	for i, user := range users {
		if c.isBlockedBy(user) {
			bits |= 1 << i
		}
	}
	return bits
}

// hidesCallFrom reports whether the entry is a step of a call that the user must not see, because of a block.
func (e *Entry) hidesCallFrom(user wire.UserID) bool {
	if !e.Kind.IsCallStep() {
		return false
	}
	at := slices.Index(e.Users, user)
	return e.OnlyForActor() && user != e.Actor || at >= 0 && e.Until&(1<<at) != 0
}

// ReachedUsers returns the users that a call's log entry names, except those who block the caller.
func (e *Entry) ReachedUsers() []wire.UserID {
	return slices.DeleteFunc(slices.Clone(e.Users), e.hidesCallFrom)
}

// cancelCallsOf cancels the ringing calls that the given former members have started, in the conversation and its
// topics.
func (c roster) cancelCallsOf(users []wire.UserID) {
	if !c.t.AtLevel(notificationsLevel) {
		return
	}
	for _, conv := range append(c.topics(c.t), c.conversation) {
		for _, call := range ringingCalls(c.t, conv.scope) {
			if slices.Contains(users, call.Caller) {
				call.advance(c.t, conv, callStep{actor: call.Caller, users: call.Users(CallRinging), state: CallCancelled})
			}
		}
	}
}

// endCalls notifies the users in the ringing calls of a conversation that was just destroyed.
func (c *conversation) endCalls(t *txn) {
	if t.AtLevel(notificationsLevel) {
		for _, call := range ringingCalls(t, c.scope) {
			call.notify(t, c, call.usersToNotify(call.Users(CallRinging)))
		}
	}
}
