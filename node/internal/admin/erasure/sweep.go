package erasure

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/internal/delivery"
	"github.com/quorate/quorate/node/internal/requests/attachments"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/node/internal/shards/replicas"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
)

// rowsPerCommand is how many rows one erase command names.
const rowsPerCommand = 250

// Sweep is one pass through the rows of a shard. It is both the request and the response of the peer RPC.
type Sweep struct {
	state.Erasure
	cluster.Life
	Read  int `json:"read"`  // number of the app's rows that were scanned
	Found int `json:"found"` // number of rows that matched
	// Index is the Raft log index up to which [Purger.Purge] truncates the shard's log, because old log entries still
	// contain erased data. Every entry that changed rows before this sweep is at or below Index.
	Index uint64 `json:"index"`

	// Thorough is true if all nodes can also erase uploaded files and copies of data, such as quotes. Format level 11
	// added that ability. The fields below are used only if Thorough is true.
	Thorough bool `json:"thorough,omitempty"`
	Scrubbed int  `json:"scrubbed,omitempty"` // number of rows from which a copy was removed; see [state.Erasure.Scrubs]

	// Files are the sorted hashes of the contents of erased uploads. A sweep checks which of these contents are still
	// in use. A purge, which cleans a node's disk after the sweeps, removes the contents that Files names.
	Files []string `json:"files,omitempty"`
	// FilesMinAge applies only to a purge. The purge keeps any content that is younger than FilesMinAge.
	FilesMinAge time.Duration `json:"files_min_age,omitempty"`
	// Shared is a result of a sweep. It lists the hashes from Files that an object still references.
	Shared     []string `json:"shared,omitempty"`
	Tombstones []string `json:"tombstones,omitempty"` // hashes of contents that await a purge
}

// Sweeper is a shard leader's side of an erasure.
type Sweeper struct {
	replicas *replicas.Set
	router   *route.Router
	objects  data.Store
	files    files.Store
}

// NewSweeper returns a sweeper of the replicas in set.
func NewSweeper(set *replicas.Set, router *route.Router, objects data.Store, store files.Store) *Sweeper {
	return &Sweeper{replicas: set, router: router, objects: objects, files: store}
}

// Sweep erases the matching rows of a shard that this node leads.
func (w *Sweeper) Sweep(ctx context.Context, s Sweep) (_ Sweep, err error) {
	r := w.replicas.Get(s.Shard)
	if r == nil || r.Life != s.Life {
		return s, replicas.ErrReshaped
	}
	if _, err = propose.Internal(ctx, w.router, jobQueue, kernel.Pass(r.Slots.First)); err == nil {
		s.Index, err = r.StrongRead(ctx)
	}
	if err != nil {
		return s, err
	}
	view, err := r.State.View()
	if err != nil {
		return s, err
	}
	related, err := r.State.View() // a second view, because reading related rows from the first view would move the scan's iterator
	if err != nil {
		return s, errors.Join(err, view.Close())
	}
	c := &state.Erase{User: s.User, Conversation: s.Conversation}
	flush := func() {
		if len(c.Rows) > 0 {
			_, err := propose.As(ctx, w.router, kernel.Header{App: s.App}, jobQueue, c)
			view.Fail(err)
		}
		c.Rows = nil
	}
	start, end := kernel.Bounds(r.Slots)
	view.Scan(start, end, func(key, value []byte) bool {
		if o, _ := state.OwnerOf(key); o.App == s.App {
			s.Read++
		}
		needsCommand, err := w.sweepRow(ctx, &s, related, key, value)
		if view.Fail(err); needsCommand {
			c.Rows = append(c.Rows, state.Row{Key: bytes.Clone(key)})
		}
		if len(c.Rows) == rowsPerCommand {
			flush()
		}
		return ctx.Err() == nil
	})
	flush()
	s.Files = nil
	return s, cmp.Or(view.Close(), related.Close(), ctx.Err())
}

// sweepRow examines one row, and adds to the counts in s if the row matches. sweepRow itself erases a matching row that
// holds an object, the undo record of an import, a file or a queued hook event. For any other row, sweepRow reports
// whether the row needs a [state.Erase] command.
func (w *Sweeper) sweepRow(ctx context.Context, s *Sweep, related kernel.Reader, key, value []byte) (needsCommand bool, _ error) {
	if s.Thorough {
		s.noteFile(key, value)
	}
	if at, ok := matchObject(&s.Erasure, key, value); ok {
		s.Found++
		return false, w.eraseObject(ctx, at, s.User)
	}
	if record := matchUndoRecord(&s.Erasure, key, value); record != nil {
		s.Found++
		return false, w.eraseUndoRecord(ctx, s.App, record)
	}
	if file, ok := state.FileInRow(key, value); ok && s.Concerns(key, value) {
		s.Found++
		return false, attachments.Drop(ctx, w.router, file, state.DropAlways, w.eraseBlob)
	}
	if settle := matchHookEvent(&s.Erasure, key, value); settle != nil {
		s.Found++
		_, err := delivery.SettleHookEvents(ctx, w.router, s.App, settle)
		return false, err
	}
	switch {
	case s.Concerns(key, value):
		s.Found++
	case s.Thorough && s.Scrubs(related, key, value):
		s.Scrubbed++
	default:
		return false, nil
	}
	return true, nil
}

// Concerns reports whether a row matches an erasure, which would then delete or change the row. It ignores rows from
// which the erasure would only remove a copy; see [state.Erasure.Scrubs].
func Concerns(e *state.Erasure, key, value []byte) bool {
	_, object := matchObject(e, key, value)
	return object || matchUndoRecord(e, key, value) != nil || matchHookEvent(e, key, value) != nil || e.Concerns(key, value)
}
