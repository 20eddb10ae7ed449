package state

import "github.com/quorate/quorate/wire"

// Credential is what a client signs in with. Fields that are zero are not checked.
type Credential struct {
	Device   string
	Login    int64
	IssuedAt int64  // of the app's token or signature, in milliseconds
	Token    uint64 // the fingerprint of the app's token
	LoggedIn int64  // when the user logged in to the app's back end, in milliseconds
}

// Revokes returns why a credential no longer signs in, or [wire.NotEnded].
func (d *Devices) Revokes(c Credential) wire.EndReason {
	before := func(at, limit int64) bool { return at != 0 && at < limit }
	own := d.Find(c.Device)
	switch end := d.lastEnd(c.Device); {
	case before(c.Login, end.At+1):
		return end.Reason
	case before(c.IssuedAt, end.ValidAfter), before(c.LoggedIn, end.ValidAfter):
		return end.revokedFor()
	case before(c.LoggedIn, d.Forgotten) && (own == nil || own.Token != 0 && own.Token != c.Token):
		// A login at the back end can outlive the record of its end, and a later login makes a new record.
		return wire.EndSignedOut
	}
	if c.Token == 0 || own != nil && own.SignedIn && own.Token == c.Token {
		return wire.NotEnded // a token that several devices share stays valid for those that are signed in
	}
	for i := range d.All {
		if d.All[i].Revoked == c.Token {
			return d.All[i].End.revokedFor()
		}
	}
	return wire.NotEnded
}

// revokedFor returns the reason to give for an app's token that this end, or an earlier one, has revoked.
func (e LoginEnd) revokedFor() wire.EndReason {
	if e.ValidAfter != e.At {
		return wire.EndSignedOut
	}
	return e.Reason
}

// Reaches reports whether a push token may be sent to. It was registered for a device, in a login
// (0: not known), at a time in milliseconds.
func (d *Devices) Reaches(name string, login, registered int64) bool {
	switch one := d.Find(name); {
	case d.Banned, one == nil && d.Forgotten != 0 && registered <= d.Forgotten:
		return false
	case login != 0:
		return login > d.lastEnd(name).At
	case one != nil:
		return one.SignedIn
	default:
		return registered > d.lastEnd(name).At
	}
}
