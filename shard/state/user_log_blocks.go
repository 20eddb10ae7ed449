package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// blockedEntriesLevel is the format level from which [withoutBlocked] also applies when an entry is written.
const blockedEntriesLevel = 23

// withoutBlocked returns an entry of a user's log as the user sees it, given whom they block now. It returns nil for an
// invitation from a blocked user, and a copy without the text for such a user's request or decision.
//
// Reads call it because a block can follow the entry. Writes call it because subscribers get new entries without a read.
func withoutBlocked(r kernel.Reader, user kernel.Scope, e *Entry) *Entry {
	invites, author := e.Kind == EntryInvitation && e.Until != 0, wire.UserID("")
	switch {
	case invites, (e.Kind == EntryApplied || e.Kind == EntryDecided) && e.Reason != "":
		author = e.Actor
	case e.Kind == EntryContact && e.Reason != "" && len(e.Users) > 0:
		author = e.Users[0]
	}
	switch {
	case author == "" || !loadContact(r, user, author).Blocks:
		return e
	case invites:
		return nil
	default:
		shown := *e
		shown.Reason = ""
		return &shown
	}
}

// appendFromOther is like [user.appendAndWrite], for an entry that somebody whom the user blocks might have caused.
func (u *user) appendFromOther(t *txn, e *Entry) {
	if t.AtLevel(blockedEntriesLevel) {
		e = withoutBlocked(t, u.scope, e)
	}
	if e != nil {
		u.appendAndWrite(t, e)
	}
}
