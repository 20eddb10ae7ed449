package raftlog

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// ErrNoRoom is the cause when a store was not compacted for lack of disk space.
var ErrNoRoom = errors.New("raftlog: the disk has too little room to rewrite the store: free some space, or add a node")

const (
	// compactionWrites is Pebble's category for the tables that compactions write.
	compactionWrites vfs.DiskWriteCategory = "pebble-compaction"
	// spaceCheckBytes is how much a compaction writes between two checks of the free disk space.
	spaceCheckBytes = 1 << 20
	// After a compaction has run out of disk space, its store starts no other compaction until compactionBackoff has
	// passed or ampleSpace bytes are free. Every automatic compaction needs less disk space than ampleSpace.
	compactionBackoff = 30 * time.Second
	ampleSpace        = 4 << 30
)

// spaceGuard cancels a store's compactions before they fill the disk. A compaction needs extra space, because it
// deletes its input only after it has written its output. If the disk filled up, a write would fail, and that would end
// the process.
type spaceGuard struct {
	freeSpace func() uint64 // see [Options.Room]

	mu struct {
		sync.Mutex
		pausedUntil time.Time // zero while compactions may start
		// waiting has a cancel function for each call of compact that is in progress.
		waiting map[context.Context]context.CancelCauseFunc
		paced   int // how many of the waiting calls came through compactPaced
	}
}

// check returns nil if there is enough free disk space. Otherwise it pauses compactions, cancels the waiting calls, and
// returns the error that makes Pebble discard the running compaction and plan it again.
func (g *spaceGuard) check() error {
	if g.freeSpace() >= spaceCheckBytes {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.mu.pausedUntil = time.Now().Add(compactionBackoff)
	for _, cancel := range g.mu.waiting {
		cancel(ErrNoRoom)
	}
	return pebble.ErrCancelledCompaction
}

func (g *spaceGuard) paused() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return !g.mu.pausedUntil.IsZero()
}

// hasUrgentWaiter reports whether an unpaced call of compact is waiting.
func (g *spaceGuard) hasUrgentWaiter() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return len(g.mu.waiting) > g.mu.paced
}

// hasPacedWaiter reports whether a call of compactPaced is waiting.
func (g *spaceGuard) hasPacedWaiter() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.mu.paced > 0
}

// resume ends the pause if the backoff has passed or ample space is free. It reports whether it ended a pause.
func (g *spaceGuard) resume() bool {
	if !g.paused() {
		return false
	}
	ample := g.freeSpace() >= ampleSpace
	g.mu.Lock()
	defer g.mu.Unlock()
	if !ample && time.Now().Before(g.mu.pausedUntil) {
		return false
	}
	g.mu.pausedUntil = time.Time{}
	return true
}

// compact compacts a range of keys. If disk space runs out, it fails with ErrNoRoom. Without the guard, Pebble would
// retry the compaction forever.
func (g *spaceGuard) compact(ctx context.Context, db *pebble.DB, first, last []byte) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	g.mu.Lock()
	if g.mu.waiting == nil {
		g.mu.waiting = map[context.Context]context.CancelCauseFunc{}
	}
	g.mu.waiting[ctx] = cancel
	g.mu.Unlock()
	err := db.Compact(ctx, first, last, false)
	g.mu.Lock()
	delete(g.mu.waiting, ctx)
	g.mu.Unlock()
	if errors.Is(err, context.Canceled) {
		return context.Cause(ctx)
	}
	return err
}

// compactPaced is like compact, but the compaction is throttled by [Stores.Pacer] to leave CPU time for clients.
func (g *spaceGuard) compactPaced(ctx context.Context, db *pebble.DB, first, last []byte) error {
	if g.freeSpace() < spaceCheckBytes { // a compaction begins with a flush, which cannot be cancelled
		return ErrNoRoom
	}
	count := func(delta int) {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.mu.paced += delta
	}
	count(1)
	defer count(-1)
	return g.compact(ctx, db, first, last)
}

// guardedFS puts the writes of compactions under a spaceGuard.
type guardedFS struct {
	vfs.FS

	guard *spaceGuard
}

// Create implements vfs.FS.
func (g guardedFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := g.FS.Create(name, category)
	if err != nil || category != compactionWrites {
		return f, err
	}
	return &guardedFile{File: f, guard: g.guard}, nil
}

// Unwrap implements vfs.FS.
func (g guardedFS) Unwrap() vfs.FS { return g.FS }

type guardedFile struct {
	vfs.File

	guard   *spaceGuard
	allowed int // bytes until the next check
}

// Write implements vfs.File.
func (f *guardedFile) Write(p []byte) (int, error) {
	if f.allowed -= len(p); f.allowed < 0 {
		if err := f.guard.check(); err != nil {
			return 0, err
		}
		f.allowed = spaceCheckBytes
	}
	return f.File.Write(p)
}
