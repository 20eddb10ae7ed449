package erasure

import (
	"context"
	"errors"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/internal/leancloud/undo"
	"github.com/quorate/quorate/node/people"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// matchUndoRecord returns the undo record of an import that a row holds, if an erasure concerns it.
// An app erases its own objects, but cannot reach their records. So those that point to the user match too.
func matchUndoRecord(e *state.Erasure, key, value []byte) *undo.Record {
	r, d := undo.InRow(e.App, key, value)
	if r == nil || !matchDocument(e, r.Class, d) && (r.Class == people.Class || !r.PointsTo(e.User)) {
		return nil
	}
	return r
}

// eraseUndoRecord drops the record last, so that an erasure that has failed finds it again.
func (w *Sweeper) eraseUndoRecord(ctx context.Context, app wire.AppID, r *undo.Record) error {
	journal := undo.Journal{Store: w.objects, App: app}
	if tombstones, ok := w.objects.(data.Tombstones); ok && r.Kind == undo.Object {
		// A missing object now counts as deleted here. That stops an undo that has read this record, and
		// the object's other records, which do not name the user if the source has anonymised it.
		err := tombstones.SetTombstone(ctx, data.Place{App: app, Class: r.Class, ID: r.ID}, 0, &document.Tombstone{})
		if content, retained := r.Content(); retained && err == nil {
			err = w.eraseBlob(ctx, files.Place{App: app, ID: r.ID}, content)
		}
		if err != nil && !errors.Is(err, data.ErrExists) {
			return err
		}
	}
	return journal.Drop(ctx, r)
}
