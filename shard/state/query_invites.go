package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// InviteLinks returns a page of a conversation's invite links, ordered by secret. Ordinary members get only their own
// links, unless their custom role grants [MayApprove]. Users who are not allowed to create links always get only their
// own.
func (s Groups) InviteLinks(r Reader, p Paging) (page []Invite, more bool, err error) {
	return s.invites(r, tableInviteLink, p)
}

// Invitations is like [Groups.InviteLinks], but returns the invitations of single users, ordered by invitee.
func (s Groups) Invitations(r Reader, p Paging) (page []Invite, more bool, err error) {
	return s.invites(r, tableInvitation, p)
}

func (s Groups) invites(r Reader, table byte, p Paging) (page []Invite, more bool, err error) {
	p.Limit = min(p.Limit, maxTextRows)
	err = s.read(r, func(c conversationView, _ *Access) kernel.Refusal {
		// Anyone who sees a link's secret can share the link. So a user needs the permission to invite in order to list
		// other users' links.
		all := c.overseesInvites(c.v, r.User) && (table != tableInviteLink || c.admits(c.v, r.User))
		scanAfter(c.v, c.scope.Key(nil, table), string(p.After), func(id string, value []byte) bool {
			i := Invite{ID: id}
			return readRow(c.v, value, &i) && (i.expired(c.v.Now()) || !all && i.By != r.User || appendToPage(&page, &more, p, i))
		})
		for i := range page {
			page[i].Suspended = !c.admits(c.v, page[i].By)
		}
		return kernel.None
	})
	return page, more, err
}

// InvitePreview is an invite as its holder sees it.
type InvitePreview struct {
	Invite
	Group  Conversation
	Member bool // the reader is already a member
}

// PreviewLink returns the invite link that has the given secret, if the reader could join with it.
func (s Groups) PreviewLink(r Reader, secret string) (InvitePreview, error) {
	return s.preview(r, func(c conversationView) (*Invite, *kernel.RefusedError) { return c.openLink(c.v, secret, r.User) })
}

// PreviewInvitation returns the reader's own invitation, if they could accept it.
func (s Groups) PreviewInvitation(r Reader) (InvitePreview, error) {
	return s.preview(r, func(c conversationView) (*Invite, *kernel.RefusedError) {
		if isOthersThread(r.Conversation, r.User) {
			return nil, &kernel.RefusedError{Refusal: kernel.NotMember}
		}
		if refusal := c.live(c.v.Now()); refusal != kernel.None {
			return nil, &kernel.RefusedError{Refusal: refusal}
		}
		return c.usableInvite(c.v, tableInvitation, string(r.User)), &kernel.RefusedError{Refusal: kernel.NotMember}
	})
}

// preview describes the invite that findInvite returns. If that invite is nil, preview returns findInvite's refusal.
func (s Groups) preview(r Reader, findInvite func(conversationView) (*Invite, *kernel.RefusedError)) (InvitePreview, error) {
	v, err := s.View()
	if err != nil {
		return InvitePreview{}, err
	}
	c := conversationView{conversation: loadConversation(v, conversationScope(r.App, r.Conversation)), v: v}
	i, refused := findInvite(c)
	if i == nil {
		return InvitePreview{}, closeRefused(v, refused)
	}
	_, member := loadMember(v, c.scope, r.User)
	return InvitePreview{Invite: *i, Group: c.describe(), Member: member}, v.Close()
}

// InvitedTo returns a page of the conversations that have invited the reader. It reads the copies of the invitations in
// the reader's own slot. Those copies can lag behind the conversations.
func (s Groups) InvitedTo(r Reader, p Paging) (page []wire.ConversationID, more bool, err error) {
	v, err := s.View()
	if err != nil {
		return nil, false, err
	}
	prefix := userScope(r.App, r.User).Key(nil, tableUserInvitation)
	scanAfter(v, prefix, wire.ConversationID(p.After), func(id wire.ConversationID, _ []byte) bool { return appendToPage(&page, &more, p, id) })
	return page, more, v.Close()
}
