package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/shard/state"
)

// checkMissing refuses a backup that lacks shards, unless that is allowed. It must never lack one
// that the previous backup has, because the newest backup is the default of a restore.
func (c *creation) checkMissing(before *Manifest) error {
	for _, missing := range c.m.Missing {
		if slices.ContainsFunc(before.Shards, func(s Shard) bool { return s.First <= missing.Last && missing.First <= s.Last }) {
			return fmt.Errorf("this backup would lack shards %v, and hide the more complete backup %s: add other nodes' directories, or use another location", c.m.MissingIDs(), before.ID)
		}
	}
	if len(c.m.Missing) > 0 && !c.opts.AllowMissingShards {
		return fmt.Errorf("this backup would lack shards %v: add other nodes' directories, or accept that with --allow-missing-shards", c.m.MissingIDs())
	}
	return nil
}

// checkRebuilt refuses the backup of a cluster that was set up again and is not restored yet. Its
// old configuration may have a schedule, whose empty backups would have the old cluster's name.
func (c *creation) checkRebuilt(ctx context.Context, v *Inventory) error {
	if c.hasData {
		return nil
	}
	s := v.Of(&c.m.Catalog)
	rebuilt := len(s.Backups) == 0
	if rebuilt {
		s = v.Of(&Catalog{Cluster: c.m.Cluster})
	}
	before := c.lastOf(ctx, s)
	if !rebuilt && !before.Offline && !c.m.isBehind(&before.Catalog) {
		return nil
	}
	refusal := fmt.Errorf("this cluster is new and empty, and would hide backup %s: restore that first, or use another location", before.ID)
	err := c.Rows(ctx, before, func(key, value []byte) error {
		if before.isData(key, value) {
			return refusal
		}
		return nil
	})
	if errors.Is(err, refusal) {
		return refusal // without the shard's id
	}
	return err
}

// isData reports whether a row has data of an app that a restore would bring back.
func (c *Catalog) isData(key, value []byte) bool {
	o, ok := state.OwnerOf(key)
	_, listed := findApp(c.Apps, o.App)
	return ok && listed && state.IsData(key, value)
}

// isBehind reports whether a Raft group is at an earlier entry than in another catalog.
func (c *Catalog) isBehind(other *Catalog) bool {
	if c.Meta != nil && other.Meta != nil && c.Meta.Index < other.Meta.Index {
		return true
	}
	return slices.ContainsFunc(c.Shards, func(a Shard) bool {
		return slices.ContainsFunc(other.Shards, func(b Shard) bool {
			return a.First == b.First && cmp.Or(cmp.Compare(a.Since, b.Since), cmp.Compare(a.Index, b.Index)) < 0
		})
	})
}
