package push

import (
	"context"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// away reports whether the user has no session in the foreground.
func (l *Logins) away() bool { return len(l.Foreground) == 0 }

// mayWake reports whether the user may have a device that is not silenced. If not, their push
// tokens need not be read.
func (l *Logins) mayWake(s *Settings) bool {
	if l.away() || s.PerUser {
		return l.away()
	}
	if !slices.Contains(l.Foreground, "") {
		return true
	}
	return slices.ContainsFunc(l.All, func(d state.Device) bool { return !slices.Contains(l.Foreground, d.Name) })
}

// silences reports whether a device is, or may be, in the foreground.
func (l *Logins) silences(s *Settings, d *device) bool {
	switch {
	case !l.mayWake(s):
		return true
	case d.login.id == "": // saved by a LeanCloud SDK, or by an older release
		return !l.away()
	case d.login.device == "":
		return slices.Contains(l.Foreground, "") || slices.Contains(l.Foreground, d.login.id)
	default:
		return slices.Contains(l.Foreground, d.login.device)
	}
}

// wakeable returns the devices that are signed in and not in the foreground.
func (a *App) wakeable(ctx context.Context, all []*device, since int64) ([]*device, error) {
	s := a.settings.Load()
	all, logins, err := a.signedIn(ctx, all, since)
	return slices.DeleteFunc(all, func(d *device) bool { return logins[d.user].silences(s, d) }), err
}

// notifiable returns the users who are away or have a wakeable device, and those devices.
func (a *App) notifiable(ctx context.Context, users []wire.UserID, since int64) ([]wire.UserID, []*device, error) {
	s := a.settings.Load()
	logins, err := a.logins.of(ctx, users, since)
	if err != nil {
		return nil, nil, err
	}
	users = slices.DeleteFunc(slices.Clone(users), func(u wire.UserID) bool { return !logins[u].mayWake(s) })
	var all []*device
	if len(s.Kinds) > 0 { // otherwise the app's hook sends the notifications itself
		if all, err = a.devices.of(ctx, users); err != nil {
			return nil, nil, err
		}
	}
	if all, err = a.wakeable(ctx, all, since); err != nil {
		return nil, nil, err
	}
	woken := usersOf(all)
	return slices.DeleteFunc(users, func(u wire.UserID) bool { return !logins[u].away() && !woken[u] }), all, nil
}
