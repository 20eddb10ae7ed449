package files

import (
	"context"
	"time"

	"github.com/quorate/quorate/clock"
)

// Health says what of a node's files is not as it should be.
type Health struct {
	// Missing is how many files should be on the node's disk and are not, as far as it knows. It
	// copies them from other nodes. Lost is how many of them no other node has either.
	Missing int64 `json:"missing"`
	Lost    int64 `json:"lost"`
	// Damaged is how many copies the disk had changed, since the node started.
	Damaged int64 `json:"damaged"`
	// Store is what keeps the node from using the store with the bucket, if there is one.
	Store string `json:"store,omitempty"`
	// Ownership says why the files in the bucket are not marked as this cluster's.
	Ownership string `json:"ownership,omitempty"`
}

// Health tells how the files of this disk are.
func (s *Steward) Health() Health {
	trouble, _ := s.c.trouble.Load().(string)
	ownership, _ := s.c.ownership.Load().(string)
	return Health{Missing: s.missing.Load(), Lost: s.lost.Load(), Damaged: s.c.damages.Load(), Store: trouble, Ownership: ownership}
}

// tally counts the objects whose files are not here.
type tally struct{ missing, lost int64 }

// missed is a file that should be here and is not.
type missed struct {
	at      Place
	content Content
}

// look is a look at the objects for the files whose names begin with a byte from first to last.
type look struct {
	files       *Shelf
	here        map[Sum]bool // true: an object names it
	failed      map[Sum]bool // what could not be copied; true: no other node has it
	first, last byte
}

// round goes through the objects until it has found enough files to copy, or, if these were not counted
// yet, through all.
func (l *look) round(ctx context.Context, objects Objects, counted bool) (missing []missed, all tally, err error) {
	err = objects.Each(func(at Place, c Content) bool {
		if c.Bucket != "" || c.Sum[0] < l.first || c.Sum[0] > l.last {
			return true
		}
		if l.here[c.Sum] || l.files.has(c) {
			l.here[c.Sum] = true
			return true
		}
		all.missing++
		if gone, tried := l.failed[c.Sum]; gone {
			all.lost++
		} else if !tried && len(missing) < maxMissed {
			missing = append(missing, missed{at, c})
		}
		return ctx.Err() == nil && (!counted || len(missing) < maxMissed)
	})
	return missing, all, err
}

// rest waits for the next walk, which comes sooner when a copy was removed; false: ctx is done.
func (s *Steward) rest(ctx context.Context, wait time.Duration) bool {
	next := time.NewTimer(wait)
	defer next.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-next.C:
		return true
	case <-s.moved:
		return true
	case <-s.c.removed:
		return clock.Sleep(ctx, min(wait, walkAgain)) == nil // there may be more
	}
}
