package filestore

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/wire"
)

const (
	copyClass, copyObject, copyColumn = "_RestoredCopy", "v1", "copy"
	// legacyCopyID is the copy id of an app that was restored by release 0.4.0 or earlier.
	legacyCopyID = "restored"
)

// Copies records which apps were restored from another cluster's backup.
//
// Each such app has a hidden object with a random copy id. It is an object and not a setting, because an object needs
// no format level, edges can read it, and it survives the app's deletion until the files are handled. A restore creates
// the object before any row, and never overwrites a row. A copy of a copy therefore gets its own id, while an app that
// is rolled back in its own cluster keeps its previous state.
type Copies struct {
	Objects func() data.Store
	Table   func() *cluster.Table
	// Audit is used to find restores by earlier releases. It is nil on an edge, which may not read the audit log.
	Audit *audit.Log

	legacyApps atomic.Pointer[[]audit.Target]
}

func copyPlace(app wire.AppID) data.Place {
	return data.Place{App: app, Class: copyClass, ID: copyObject}
}

// ID implements files.Copies.
func (c *Copies) ID(ctx context.Context, app wire.AppID) (id string, _ error) {
	o, err := c.Objects().Get(ctx, copyPlace(app), data.Asker{Node: true})
	switch {
	case err == nil:
		err = json.Unmarshal(o.Columns[copyColumn], &id)
	case errors.Is(err, data.ErrNotFound):
		id, err = c.legacyID(ctx, app)
	}
	if err != nil {
		return "", fmt.Errorf("check whether app %s was restored: %w", app, err)
	}
	return id, nil
}

// legacyID searches the audit log for a restore of the app by an earlier release. It stores a match in the app's hidden
// object, because audit entries expire.
func (c *Copies) legacyID(ctx context.Context, app wire.AppID) (string, error) {
	if c.Audit == nil || !cluster.KnowsAudit(c.Table()) {
		return "", nil
	}
	if c.legacyApps.Load() == nil {
		apps, err := legacyCopies(ctx, c.Audit)
		if err != nil {
			return "", err
		}
		c.legacyApps.Store(&apps)
	}
	if !slices.Contains(*c.legacyApps.Load(), audit.Target("").With("app", string(app))) {
		return "", nil
	}
	if _, open := c.Table().App(app); !open { // a closed app may be in deletion, which must leave no row
		return legacyCopyID, nil
	}
	return legacyCopyID, c.create(ctx, app, legacyCopyID)
}

func (c *Copies) mark(ctx context.Context, app wire.AppID) error {
	return c.create(ctx, app, rand.Text()[:12])
}

// create stores an app's copy id, unless it already has one.
func (c *Copies) create(ctx context.Context, app wire.AppID, id string) error {
	_, err := c.Objects().Save(ctx, &data.Save{
		Place: copyPlace(app), By: data.Asker{Node: true}, Mode: data.Create,
		Changes: []data.Change{{Path: copyColumn, Op: jsonop.Set, Value: fmt.Appendf(nil, "%q", id)}},
	})
	if err != nil && !errors.Is(err, data.ErrExists) {
		return fmt.Errorf("record that app %s is restored: %w", app, err)
	}
	return nil
}
