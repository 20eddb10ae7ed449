package state

import (
	"github.com/quorate/quorate/internal/importer/format"
	"github.com/quorate/quorate/wire"
)

func historyOfInviteLink(x *historyRow) {
	var i Invite
	if x.read(&i); !i.expired(x.now) {
		x.add(inviteLinkRecordOf(x.inConversation(), string(x.rest), &i))
	}
}

func inviteLinkRecordOf(in format.InConversation, secret string, i *Invite) *format.InviteLink {
	return &format.InviteLink{
		InConversation: in, Secret: secret, By: i.By, Created: format.Time(i.Created), Expires: format.Time(i.Expires), MaxUses: i.MaxUses, Uses: i.Uses,
	}
}

func historyOfInvitation(x *historyRow) {
	var i Invite
	if x.read(&i); !i.expired(x.now) {
		x.add(invitationRecordOf(x.inConversation(), wire.UserID(x.rest), &i))
	}
}

func invitationRecordOf(in format.InConversation, user wire.UserID, i *Invite) *format.Invitation {
	r := &format.Invitation{InConversation: in, User: user, By: i.By, Text: i.Text, Created: format.Time(i.Created), Expires: format.Time(i.Expires), Withheld: i.withheld}
	if i.Declined {
		r.Declined = format.Time(max(i.declinedAt, i.Created)) // the time is unknown below format level 23
	}
	return r
}

func historyOfJoinRequest(x *historyRow) {
	var a Application
	x.read(&a)
	x.add(joinRequestRecordOf(x.inConversation(), wire.UserID(x.rest[1:]), &a))
}

func joinRequestRecordOf(in format.InConversation, user wire.UserID, a *Application) *format.JoinRequest {
	return &format.JoinRequest{
		InConversation: in, User: user, Text: a.Text, Time: format.Time(a.Asked), Decided: format.Time(a.Decided), Accepted: a.Accepted,
		By: unlessErased(a.By), Reason: a.Reason,
	}
}
