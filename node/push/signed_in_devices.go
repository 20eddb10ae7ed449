package push

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// maxLoginAge is how old a user's login data may be when a notification is first sent, in milliseconds. The data is
// also always newer than the message.
const maxLoginAge = 3000

// Logins says which of a user's devices are signed in, and which are in use.
type Logins struct {
	state.Devices

	// Foreground names the devices with a session in the foreground. An empty name stands for a session without a
	// device name.
	Foreground []string
}

// signedIn reports whether the login that a push token belongs to is still valid.
func (l *Logins) signedIn(d *device) bool {
	row, registered := object(d.row.Columns), d.row.Updated
	switch own := d.login; {
	case own.owner == "":
		return l.signedInLegacy(l.Named(row.text("installationId"), row.text("deviceToken")), registered)
	case own.id == "":
		return l.signedInLegacy(l.nameOf(own.owner, row.text("installationId")), registered)
	case own.number != 0 && !l.Reaches(own.device, own.number, registered):
		return false
	case own.number != 0 && own.device != "":
		return true
	default: // the token's id names the device, and its registration counts as the login
		return l.Reaches(cmp.Or(own.device, own.id), registered, registered)
	}
}

// signedInLegacy is signedIn for a token that a LeanCloud SDK or an older release saved. A kick of all devices
// invalidates such a token only if its device is recorded. The user may have signed in again under an older release,
// and such clients register their token only once.
func (l *Logins) signedInLegacy(name string, registered int64) bool {
	recorded := l.Devices
	recorded.ValidAfter = 0
	return recorded.Reaches(name, 0, registered)
}

// nameOf returns the name of the device for which an older release stored a push token, or "" if none matches. The row
// has only a hash of the device ID.
func (l *Logins) nameOf(owner wire.UserID, installation string) string {
	for i := range l.All {
		if name := l.All[i].Name; (Register{User: owner}).installation(name) == installation {
			return name
		}
	}
	return ""
}

// signedIn returns the devices whose login is still valid, using login data no older than since. It deletes the rows of
// the others, except those saved by LeanCloud's SDKs, which several users can share.
func (a *App) signedIn(ctx context.Context, all []*device, since int64) ([]*device, map[wire.UserID]*Logins, error) {
	var users []wire.UserID
	for _, d := range all {
		if user := d.holder(); user != "" {
			users = append(users, user)
		}
	}
	logins, err := a.logins.of(ctx, users, since)
	if err != nil {
		return nil, nil, err
	}
	var left []*device
	for _, d := range all {
		if user := d.holder(); user == "" || logins[user].signedIn(d) {
			left = append(left, d)
		} else if d.login.owner != "" {
			a.remove(ctx, d.row)
		}
	}
	return left, logins, nil
}

func usersOf(all []*device) map[wire.UserID]bool {
	users := map[wire.UserID]bool{}
	for _, d := range all {
		users[d.user] = true
	}
	return users
}
