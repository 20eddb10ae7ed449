package backup

import (
	"context"
	"reflect"
)

// restoreSSO restores the console's single sign-on. If a later backup of the same cluster has other settings, it takes
// the newest, so that a group does not get back a role that it has lost.
func (r *restoration) restoreSSO(ctx context.Context) error {
	if r.m.Admin == nil || r.m.Admin.SSO == nil {
		return nil
	}
	v, err := r.Inventory(ctx)
	if err != nil {
		return err
	}
	own, newest := v.Containing(r.m.ID), r.m
	if err := r.eachLater(ctx, r.m.ID, func(later *Manifest) error {
		if later.Admin != nil && own.includes(&later.Catalog) && later.ID > newest.ID {
			newest = later
		}
		return nil
	}); err != nil {
		return err
	}
	if newest.Admin.SSO == nil {
		r.opts.Say("single sign-on was turned off after this backup, and is not restored")
		return nil
	}
	if !reflect.DeepEqual(newest.Admin.SSO, r.m.Admin.SSO) {
		r.opts.Say("single sign-on was changed after this backup: its settings are those of backup %s", newest.ID)
	}
	return r.to.Step(ctx, Step{Do: StepOperatorKeys, Level: r.m.Level, SSO: newest.Admin.SSO})
}
