package state

import (
	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/internal/tagged"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Invite is an invite link, or an invitation for one user. Both let a user join regardless of the join policy, using
// the permissions of the invite's creator. Those permissions are checked when the invite is used. So when a member is
// removed or loses the permission, their invites stop working, and a removed member cannot use their own link to
// return.
//
// Blocks and bans from the app are stored in users' slots, so the node checks them when an invite is read or used.
//
// The row that is stored with the conversation is authoritative. An invitee's own slot has a second row, which holds
// only the creation and expiry times. That second row is used to list the invitee's invitations.
type Invite struct {
	ID      string      // stored in the key: the link's secret, or the invitee's id
	By      wire.UserID // the creator; empty: the app
	Created int64       // milliseconds since 1970
	Expires int64       // 0: never

	MaxUses, Uses uint32 // for a link; a MaxUses of 0 means no limit

	Text       string // for an invitation
	Declined   bool
	declinedAt int64 // from format level 23: see [inCooldown]
	withheld   bool  // from format level 23: the invitee had blocked the inviter, and their slot has no second row

	Suspended bool // not stored; set if the creator has lost the permission to admit users
}

func (i *Invite) fields(f *fieldCodec) {
	taggedField(f, tagged.InviteDeclinedAt, &i.declinedAt)
	taggedField(f, tagged.InviteWithheld, &i.withheld)
	f.values(&i.By, &i.Created, &i.Expires, &i.MaxUses, &i.Uses, &i.Text, &i.Declined)
}

func (i *Invite) expired(now int64) bool { return i.Expires != 0 && now >= i.Expires }

// deleteAt returns when the row's timer deletes it, or 0 for never. A declined invitation's row stays for the cooldown.
func (i *Invite) deleteAt() int64 {
	if i.declinedAt == 0 {
		return i.Expires
	}
	return max(i.Expires, i.declinedAt+cooldownMillis)
}

// maxInvites bounds a conversation's links, and separately its invitations.
const maxInvites = 1000

// inviteKey is the key of an [Invite]. Its methods keep the row and its expiry timer consistent.
type inviteKey []byte

func inviteKeyOf[S ~string](s kernel.Scope, table byte, id S) inviteKey {
	return s.Name(nil, table, string(id))
}

// load returns the row, or nil if there is none or it has expired.
func (key inviteKey) load(r kernel.Reader) *Invite {
	if i := new(Invite); loadRow(r, key, i) && !i.expired(r.Now()) {
		return i
	}
	return nil
}

func (key inviteKey) store(t *txn, i *Invite) {
	key.remove(t)
	if t.Put(key, encodeRow(i)); i.Expires != 0 {
		t.SetTimer(i.deleteAt(), timerInvite, key)
	}
}

// remove deletes the row and its timer, and returns the row, even an expired one. If there was no row, remove writes
// nothing and returns nil.
func (key inviteKey) remove(t *txn) *Invite {
	var old Invite
	if !loadRow(t, key, &old) {
		return nil
	}
	if t.Delete(key); old.Expires != 0 {
		t.ClearTimer(old.deleteAt(), timerInvite, key)
	}
	return &old
}

// recordInvite records an event about the invitation of a user, or about a link that the user has used.
func (c roster) recordInvite(kind peopleevent.Type, user wire.UserID, i *Invite) {
	e := &peopleevent.Event{Type: kind, User: user, Other: i.By, By: c.t.Header.Actor, Conversation: c.id()}
	switch kind {
	case peopleevent.InviteLinkUsed:
		e.Secret = i.ID
	case peopleevent.InvitationSent:
		e.Until = i.Expires
	default:
	}
	c.t.recordPeopleEvent(c.scope, e)
}

// sweepInvite handles the timer that deletes an expired invite.
func sweepInvite(t *txn, key inviteKey) {
	if i := new(Invite); loadRow(t, key, i) && i.expired(t.Now()) && t.Now() >= i.deleteAt() {
		t.Delete(key)
	}
}

// repairInvite restarts the lifetime of an invite that a wrong clock has dated in the future. It returns the new
// deadline of the invite's timer.
func repairInvite(t *txn, w kernel.Timer) int64 {
	var i Invite
	if !loadRow(t, w.Row, &i) || !t.InFuture(max(i.Created, i.declinedAt)) {
		return w.Due
	}
	if i.declinedAt = min(i.declinedAt, t.Stamp); t.InFuture(i.Created) {
		i.Created, i.Expires = t.Stamp, t.Stamp+i.Expires-i.Created
	}
	t.Put(w.Row, encodeRow(&i))
	return i.deleteAt()
}

// admits reports whether the links and invitations that the user by has created are valid. An empty id stands for the
// app, whose invites are always valid. A user normally needs the permission to invite. If anyone can join or request to
// join, the permission to approve requests is enough, because an approver could admit the same users anyway.
func (c *conversation) admits(r kernel.Reader, by wire.UserID) bool {
	if by == "" {
		return true
	}
	p := &c.info.Policy
	m, _ := loadMember(r, c.scope, by)
	return p.permits(&m, MayInvite) || (p.Joining() == JoinAnyone || p.Joining() == JoinApproval) && p.permits(&m, MayApprove)
}

// overseesInvites reports whether a user may see and revoke other users' invites.
func (c *conversation) overseesInvites(r kernel.Reader, user wire.UserID) bool {
	m, _ := loadMember(r, c.scope, user)
	return user == "" || m.Role >= RoleManager || c.info.Policy.grants(&m, MayApprove)
}

// checkInvites refuses a conversation that cannot have invites, and an actor who is not a member.
func checkInvites(t *txn, c *conversation) kernel.Result {
	switch r := c.live(t.Stamp); {
	case r != kernel.None:
		return kernel.Refuse(r, "")
	case !c.info.Policy.Members:
		return kernel.Refuse(kernel.Invalid, "a chat room is open to everybody: share its id")
	case c.isTopic():
		return refuseTopic(c)
	case IsPair(c.id()):
		return refusePair(c)
	case isReserved(c.id()):
		return kernel.Refuse(kernel.Invalid, "nobody can be invited to this kind of conversation")
	default:
		return kernel.Refuse(c.checkRole(t, t.Header.Actor, WhoMember), "")
	}
}

// checkInviter is like checkInvites, but also requires the permission to create an invite.
func checkInviter(t *txn, c *conversation) kernel.Result {
	r := checkInvites(t, c)
	if r.Refusal == kernel.None && !c.admits(t, t.Header.Actor) {
		return kernel.Refuse(kernel.Forbidden, "may not invite to the conversation")
	}
	return r
}

// mayRevoke refuses an actor who may not revoke an invite. i is nil if the invite does not exist.
func (c roster) mayRevoke(i *Invite) kernel.Refusal {
	switch actor := c.t.Header.Actor; {
	case i == nil:
		return kernel.NotFound
	case i.By != actor && !c.overseesInvites(c.t, actor):
		return kernel.Forbidden
	default:
		return kernel.None
	}
}

// usableInvite returns a link or an invitation with which a user can join now, or nil.
func (c *conversation) usableInvite(r kernel.Reader, table byte, id string) *Invite {
	i := inviteKeyOf(c.scope, table, id).load(r)
	if i == nil || i.Declined || !c.admits(r, i.By) {
		return nil
	}
	i.ID = id
	return i
}

// inviteBelongsToUser reports whether erasing the user deletes a link or an invitation: see [userRule.owns]. Both are
// erased with their creator. An invitation is also erased with its invitee.
func inviteBelongsToUser(o *RowOwner, value []byte, user wire.UserID) bool {
	var i Invite
	return o.table == tableInvitation && keyIsUser(o, value, user) || decodeRow(value, &i) == nil && i.By == user
}
