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
	// earlierCopy is the id of a copy that release 0.4.0 or an earlier one has restored.
	earlierCopy = "restored"
)

// Copies knows which apps were restored from another cluster's backup.
//
// Each has a hidden object with a random id. Unlike a setting, an object needs no format level, edges
// can read it, and it lasts through the app's deletion until the files are dealt with. A restore
// creates it before any row and overwrites none, so a copy of a copy has an id of its own, while an
// app that is rolled back in its own cluster keeps what it had.
type Copies struct {
	Objects func() data.Store
	Table   func() *cluster.Table
	// Audit finds the restores of earlier releases. It is nil on an edge, which may not read the log.
	Audit *audit.Log

	earlier atomic.Pointer[[]audit.Target]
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
		id, err = c.earlierID(ctx, app)
	}
	if err != nil {
		return "", fmt.Errorf("check whether app %s was restored: %w", app, err)
	}
	return id, nil
}

// earlierID asks the audit log, and stores what it finds, because the log's entries expire.
func (c *Copies) earlierID(ctx context.Context, app wire.AppID) (string, error) {
	if c.Audit == nil || !cluster.KnowsAudit(c.Table()) {
		return "", nil
	}
	if c.earlier.Load() == nil {
		apps, err := earlierCopies(ctx, c.Audit)
		if err != nil {
			return "", err
		}
		c.earlier.Store(&apps)
	}
	if !slices.Contains(*c.earlier.Load(), audit.Target("").With("app", string(app))) {
		return "", nil
	}
	if _, open := c.Table().App(app); !open { // its deletion must leave no row
		return earlierCopy, nil
	}
	return earlierCopy, c.create(ctx, app, earlierCopy)
}

func (c *Copies) mark(ctx context.Context, app wire.AppID) error {
	return c.create(ctx, app, rand.Text()[:12])
}

// create gives an app an id, unless it has one.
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
