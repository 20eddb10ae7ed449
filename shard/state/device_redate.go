package state

import (
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
)

// redateLogins moves the user's future-dated revocations to the present, because otherwise no new token could sign them
// in. Login numbers do not change, so logins that have ended stay ended. The caller must not write back a [Devices]
// that it read before this call.
func (u *user) redateLogins(t *txn) {
	if !t.AtLevel(kernel.RewindLevel) || mutant.On(mutant.RevokedForAYear) { // a planted bug, see package mutant
		return
	}
	d := u.devices(t)
	if t.InFuture(u.head.ValidAfter) {
		d.Unlisted, u.head.ValidAfter = d.lastEnd(""), t.Stamp
		u.write(t)
	}
	if d.redate(t) {
		u.writeDevices(t, &d)
	}
}

// redate moves all future times except [LoginEnd.At] to the present, and reports whether there were any.
func (d *Devices) redate(t *txn) (changed bool) {
	move := func(times ...*int64) {
		for _, at := range times {
			if t.InFuture(*at) {
				*at, changed = t.Stamp, true
			}
		}
	}
	move(&d.Unlisted.ValidAfter, &d.ActiveAt, &d.Forgotten)
	for i := range d.All {
		move(&d.All[i].End.ValidAfter, &d.All[i].Since, &d.All[i].LastLogin)
	}
	return changed
}
