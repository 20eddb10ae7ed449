package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// maxUserEntries is how many entries a user log keeps. A device that was away
// for more begins anew from the user's present rows.
const maxUserEntries = 10_000

// user is a user's head during one command. What changes it calls write at the
// end.
type user struct {
	scope kernel.Scope
	id    wire.UserID
	head  userHead
}

// user reads the head of a user, known or not.
func (t *txn) user(app wire.AppID, id wire.UserID) *user {
	s := userScope(app, id)
	return &user{scope: s, id: id, head: loadUserHead(t, s)}
}

// loadUserHead reads a user's head; that of an unknown user is as his log begins.
func loadUserHead(r kernel.Reader, s kernel.Scope) userHead {
	b := r.Get(s.Key(nil, tableUser))
	if b == nil {
		b = r.Get(erasedHeadKey(s))
	}
	if b == nil {
		var h userHead
		h.skip(beginOf(r, s.Slot))
		return h
	}
	h, err := decodeUserHead(b)
	if err != nil {
		r.Fail(err)
	}
	return h
}

func (u *user) write(t *txn) {
	t.KeyBuf = u.scope.Key(t.KeyBuf[:0], tableUser)
	t.ValBuf = u.head.encode(t.ValBuf[:0])
	t.Put(t.KeyBuf, t.ValBuf)
}

// tell is append for a command that changes nothing else of the head.
func (u *user) tell(t *txn, e *Entry) wire.Offset {
	defer u.write(t)
	return u.append(t, e)
}

// append adds an entry to the user log with the next offset and the time, and
// lets go of the oldest one when the log is full.
func (u *user) append(t *txn, e *Entry) wire.Offset {
	u.head.Last++
	e.Offset, e.Stamp = u.head.Last, t.Stamp
	t.appendEntry(u.scope, LogKey{App: u.scope.App, User: u.id}, e)
	if u.head.Gaps.entries(u.head.Floor, u.head.Last) > maxUserEntries {
		u.head.Floor = u.head.Gaps.next(u.head.Floor)
		u.head.Gaps = u.head.Gaps.since(u.head.Floor)
		t.Delete(u.scope.Number(nil, tableUserEntry, uint64(u.head.Floor)))
	}
	return e.Offset
}
