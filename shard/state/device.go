package state

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// A login is a device's time from a sign-in until it is signed out, over any number of sessions.
// Sessions, session tokens and push tokens carry the number of their login, which is one more than
// the time at which the device's previous login ended. Each end has a later time than all before it.
// So one comparison tells whether a login has ended, whatever the clocks of nodes and apps say, and
// one command revokes all that belongs to it, in whichever slot that is kept.

// LoginEnd is how a device's last login ended.
type LoginEnd struct {
	At         int64 // milliseconds; 0: none has ended
	Reason     wire.EndReason
	ValidAfter int64 // milliseconds: the app's tokens from before it are revoked
}

func (e *LoginEnd) fields(f *form) {
	f.of(&e.At, &e.ValidAfter)
	below(f, &e.Reason, wire.EndTokenExpired)
}

// DeviceInfo is what a device says about itself when it signs in.
type DeviceInfo struct {
	Name     string
	Platform string
	Agent    string
	Tag      string
	PushID   string // the installation id or push token that a LeanCloud SDK has named
}

func (d *DeviceInfo) fields(f *form) {
	short(f, &d.Name)
	f.of(&d.Platform, &d.Agent, &d.Tag, &d.PushID)
}

// Device is one of a user's devices.
type Device struct {
	DeviceInfo

	SignedIn  bool
	Since     int64 // when the login began, in milliseconds
	LastLogin int64 // a reconnect updates it once a day
	End       LoginEnd

	// Token is the fingerprint of the app's token that signed the device in, and Revoked that of its
	// previous login. Times alone would miss a token from the second of the sign-out, or from a clock
	// that is ahead.
	Token, Revoked uint64
}

func (d *Device) fields(f *form) {
	f.of(&d.DeviceInfo, &d.SignedIn, &d.Since, &d.LastLogin, &d.End, &d.Token, &d.Revoked)
}

// signOut ends the device's login. With revoke, the app's older tokens no longer sign it in.
func (d *Device) signOut(at int64, reason wire.EndReason, revoke bool) {
	d.SignedIn, d.End.At, d.End.Reason = false, at, reason
	if revoke {
		d.End.ValidAfter, d.Revoked, d.Token = at, cmp.Or(d.Token, d.Revoked), 0
	}
}

// Devices is a user's devices, and all that decides whether a login of theirs has ended.
type Devices struct {
	All []Device `json:",omitempty"` // oldest login first
	// Unlisted applies to devices that are not in All, and to sessions without a device.
	Unlisted LoginEnd `json:",omitzero"`
	// ActiveAt is when the user was last counted among a day's active users, in milliseconds.
	ActiveAt int64 `json:",omitempty"`
	// Forgotten is the latest end of a login whose device was dropped from All, in milliseconds. An
	// unlisted device may be that one, so it is not notified with a push token from before that, nor
	// signed in by a login at the back end from before that.
	Forgotten int64 `json:",omitempty"`

	// These are stored in the user's head.
	ValidAfter int64 `json:"-"`
	Banned     bool  `json:"-"`
}

func (d *Devices) fields(f *form) {
	several(f, &d.All)
	f.of(&d.Unlisted, &d.ActiveAt, &d.Forgotten)
}

// AppendDevices appends the form in which devices go from node to node.
func AppendDevices(b []byte, d *Devices) []byte {
	return appendForm(bin.AppendBool(bin.AppendVarint(b, d.ValidAfter), d.Banned), d)
}

// ReadDevices reads what [AppendDevices] wrote.
func ReadDevices(in *bin.Reader) Devices {
	d := Devices{ValidAfter: in.Varint(), Banned: in.Bool()}
	readForm(in, &d)
	return d
}

// loadDevices reads a user's devices. A kick of all devices changes only the head, and takes effect here.
func loadDevices(r kernel.Reader, s kernel.Scope, head *userHead) Devices {
	d := Devices{ValidAfter: head.ValidAfter, Banned: head.bannedAt(r.Now())}
	loadRow(r, s.Key(nil, tableDevices), &d)
	for i := range d.All {
		if d.All[i].End.At < d.ValidAfter {
			d.All[i].signOut(d.ValidAfter, wire.EndKicked, true)
		}
	}
	return d
}

// Devices returns a user's devices.
func (s *Queries) Devices(app wire.AppID, id wire.UserID) (Devices, error) {
	v, err := s.View()
	if err != nil {
		return Devices{}, err
	}
	sc := userScope(app, id)
	head := loadUserHead(v, sc)
	d := loadDevices(v, sc, &head)
	return d, v.Close()
}

// Find returns the device with a name, or nil.
func (d *Devices) Find(name string) *Device {
	for i := range d.All {
		if d.All[i].Name == name {
			return &d.All[i]
		}
	}
	return nil
}

// Named returns the name of the device that a LeanCloud installation with these ids is, or "".
// A device that is signed in comes before one that is not.
func (d *Devices) Named(ids ...string) (name string) {
	for i := range d.All {
		one := &d.All[i]
		if !slices.Contains(ids, one.Name) && (one.PushID == "" || !slices.Contains(ids, one.PushID)) {
			continue
		}
		if name = one.Name; one.SignedIn {
			break
		}
	}
	return name
}

func (d *Devices) lastEnd(name string) LoginEnd {
	end := d.Unlisted
	if one := d.Find(name); one != nil {
		end = one.End
	}
	if end.At < d.ValidAfter {
		return LoginEnd{At: d.ValidAfter, Reason: wire.EndKicked, ValidAfter: d.ValidAfter}
	}
	return end
}

// Login returns the number of a device's present login, or of its next one if it is signed out.
func (d *Devices) Login(name string) int64 { return d.lastEnd(name).At + 1 }

// Records reports whether a sign-in at this time would change nothing worth a write.
func (d *Devices) Records(c *SignInDevice, now int64) bool {
	if c.Name == "" {
		return d.activeOn(now)
	}
	one := d.Find(c.Name)
	return one != nil && one.SignedIn && one.DeviceInfo == c.DeviceInfo && (c.Token == 0 || c.Token == one.Token) &&
		one.LastLogin/dayOfLoginMillis >= now/dayOfLoginMillis
}

// nextEnd returns the time for an end of logins: now, or just after the latest end.
func (d *Devices) nextEnd(now int64) int64 {
	at := max(now, d.ValidAfter+1, d.Unlisted.At+1)
	for i := range d.All {
		at = max(at, d.All[i].End.At+1)
	}
	return at
}
