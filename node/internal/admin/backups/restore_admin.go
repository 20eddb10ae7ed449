package backups

import (
	"context"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/bin"
)

// restoreAdmin restores the operator keys, single sign-on and audit log entries that the restore step s carries.
func (r *Restorer) restoreAdmin(ctx context.Context, table *cluster.Table, s *backup.Step) error {
	if err := r.refuseClusterInUse(ctx, table); err != nil && !mutant.On(mutant.AuditRestoredInUse) {
		return err
	}
	for _, key := range s.OperatorKeys {
		if err := propose.Meta(ctx, r.meta, cluster.AddOperatorKey{Key: key}); err != nil {
			return err
		}
	}
	if s.SSO != nil {
		if err := propose.Meta(ctx, r.meta, cluster.SetSSO{SSO: s.SSO}); err != nil {
			return err
		}
	}
	for in := bin.NewReader(s.Audit); in.Len() > 0; {
		c := new(state.AppendAudit)
		if cluster.KnowsSafeguards(table) {
			c.Trusted = 1 // the earliest possible time, so that the command expires no entry by age
		}
		for in.Len() > 0 && len(c.Entries) < maxCommandRows {
			if c.Entries = append(c.Entries, state.ReadAuditEntry(in)); in.Err() != nil {
				return adminapi.Conflict("the audit entries are malformed: %w", in.Err())
			}
		}
		if _, err := propose.As(ctx, r.router, kernel.Header{}, "restore", c); err != nil {
			return err
		}
	}
	return nil
}

// refuseClusterInUse returns an error unless the cluster is new and being restored. Otherwise a restore could forge
// audit entries, or evict real ones.
func (r *Restorer) refuseClusterInUse(ctx context.Context, table *cluster.Table) error {
	refusal := adminapi.Conflict(`operator keys and the audit log are restored only into a new cluster, by "quorate up --restore" or "quorate backup restore --new-cluster"`)
	if !cluster.Restoring(table) || !cluster.KnowsAudit(table) {
		return refusal
	}
	for _, app := range table.Apps() {
		switch hasData, err := r.apps.HasData(ctx, app.ID); {
		case err != nil:
			return err
		case hasData:
			return refusal
		}
	}
	return nil
}
