package state

import "github.com/quorate/quorate/internal/record"

// inviteFields decodes an invite for a user's data export, and returns it with the record fields for its times. The
// fields leave out the row's key, because a link's key is its secret.
func inviteFields(x *exportedRow) (Invite, record.Record) {
	var i Invite
	x.read(&i)
	return i, record.Record{"time", record.Time(i.Created), "expires", record.Time(i.Expires)}
}

func exportInviteLink(x *exportedRow) record.Record {
	i, times := inviteFields(x)
	return x.record("invite_link", times...).With("uses", i.Uses, "max_uses", i.MaxUses)
}

// exportInvitation leaves out the note of a received invitation. It is another user's text, which a block, a ban or the
// app's settings might hide from the invitee.
func exportInvitation(x *exportedRow) record.Record {
	i, times := inviteFields(x)
	if i.By == x.user {
		return x.record("invitation_sent", times...).With("user", string(x.rest), "text", i.Text)
	}
	return x.record("invitation_received", times...).With("from", i.By, "declined", i.Declined)
}

func exportUserInvitation(x *exportedRow) record.Record {
	_, times := inviteFields(x)
	return record.Of("open_invitation", "conversation", string(x.rest)).With(times...)
}
