package loader

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/quorate/quorate/node/data"
)

// watermarkClass has two objects for each imported part, with its watermark and its tally in a secret. No client can reach it.
const watermarkClass, secretWatermark = "_ImportWatermark", "watermark"

// Watermark records the latest fetches of which an import of one part has begun, so that an older
// source neither deletes nor restores anything. The format is durable. Times are milliseconds since 1970.
type Watermark struct {
	App   string `json:"app,omitempty"`   // that was fetched
	Mixed bool   `json:"mixed,omitempty"` // several were, so no fetch has all rows

	Latest   int64 `json:"latest,omitempty"`   // when the latest fetch was taken
	Complete int64 `json:"complete,omitempty"` // when the latest complete one was
	Proven   int64 `json:"proven,omitempty"`   // the time up to which that one is complete

	// Legacy is the time up to which an earlier release has imported the part. A missing row that is
	// older may have been deleted here without a tombstone.
	Legacy int64 `json:"legacy,omitempty"`
}

// Advance returns the watermark after an import from an origin, whose Proven is 0 unless it is complete.
func (w Watermark) Advance(o Origin) Watermark {
	w.Mixed = w.Mixed || w.App != "" && o.App != "" && w.App != o.App
	w.App, w.Latest, w.Legacy = cmp.Or(w.App, o.App), max(w.Latest, o.Taken), max(w.Legacy, o.Legacy)
	if o.Proven != 0 && o.Taken >= w.Complete {
		w.Complete, w.Proven = o.Taken, o.Proven
	}
	return w
}

func (t *taking) watermark(ctx context.Context, b *Batch) (Watermark, error) {
	from, now := b.Origin, t.host.Millis()
	from.Taken, from.Proven = min(from.Taken, now), min(from.Proven, now) // or one wrong clock would make all later fetches older
	return updateMark(ctx, t, b.Part+" "+b.Class, func(w Watermark) (Watermark, bool) {
		if b.Compare {
			return w, false
		}
		next := w.Advance(from)
		return next, next != w
	})
}

// updateMark reads an object of watermarkClass, and replaces it atomically if update returns true.
func updateMark[T any](ctx context.Context, t *taking, name string, update func(T) (T, bool)) (T, error) {
	sum := sha256.Sum256([]byte(name))
	store, at := t.host.Objects(), data.Place{App: t.app, Class: watermarkClass, ID: hex.EncodeToString(sum[:16])}
	for {
		var stored T
		s := &data.Save{Place: at, By: data.Asker{Node: true}, Mode: data.Create}
		o, err := store.Get(ctx, at, s.By)
		if err == nil {
			s.Mode, s.If, err = data.Update, o.Version, json.Unmarshal(o.Secrets[secretWatermark], &stored)
		}
		if unlessNotFound(err) != nil {
			return stored, fmt.Errorf("read which fetches were imported: %w", err)
		}
		next, changed := update(stored)
		if !changed {
			return next, nil
		}
		s.Secrets = map[string]json.RawMessage{secretWatermark: jsonOf(next)}
		if _, err = store.Save(ctx, s); !errors.Is(err, data.ErrCondition) && !errors.Is(err, data.ErrExists) {
			return next, err
		}
	}
}

func unlessNotFound(err error) error {
	if errors.Is(err, data.ErrNotFound) {
		return nil
	}
	return err
}
