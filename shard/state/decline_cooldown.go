package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A user cannot repeat an invitation, a friend request or a join request during a cooldown after it was declined. The
// time of the decline is stored where the sender cannot delete it:
//
//   - For a friend request, in the [relationship], outside the [Tie] that unfriending and blocking reset.
//   - For a join request, in the decided [Application].
//   - For an invitation, in its row, which stays for the cooldown even if it expires or is revoked. That stops all
//     members of the conversation. The invitee's [Contact] row has the time too, which stops the inviter in other
//     conversations: see [InviteUsers.Decliners].
const (
	cooldownMillis = dayMillis
	cooldownLevel  = 23
)

// inCooldown reports whether a decline still counts. declined is its time, or 0 if there was none. The two times can
// come from different clocks, so a decline in the near future counts. One that a wrong clock has dated far ahead does
// not.
func inCooldown(declined, now int64) bool {
	return declined != 0 && max(now-declined, declined-now) < cooldownMillis
}

// refuseDeclined is not [kernel.TooSoon], because clients would wait for the retry, and hold back later commands.
func refuseDeclined(what string) kernel.Result {
	return kernel.Refuse(kernel.Forbidden, what+" was declined less than 24 hours ago: try again later")
}

// DeclinedRecently reports whether the reader is in the cooldown of an invitation that this user has declined.
func (p *Person) DeclinedRecently(now int64) bool { return inCooldown(p.Declined, now) }

// noteDeclinedInvitation records in an invitee's slot that they have declined an invitation of the inviter.
func noteDeclinedInvitation(t *txn, invitee kernel.Scope, inviter wire.UserID) {
	c := loadContact(t, invitee, inviter)
	c.Declined = t.Stamp
	t.Put(listKey(invitee, listContact, inviter), encodeRow(&c))
}
