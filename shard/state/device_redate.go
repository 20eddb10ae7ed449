package state

import (
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
)

// redateLogins moves the user's future-dated revocations to the present, or no new token would
// sign them in. The numbers of logins stay, so what has ended remains ended. The caller writes no
// [Devices] that it has read before.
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

// redate moves all future times but [LoginEnd.At] to the present, and reports whether there were any.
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
