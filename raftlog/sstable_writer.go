package raftlog

import (
	"errors"
	"strings"
	"sync"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// pieceBytes is how much of a table is written at once. Go aligns memory of this size to
// pages, as a write past the kernel's cache demands.
const pieceBytes = 256 << 10

type piece [pieceBytes]byte

// tableFS writes a store's tables in large pieces. Pebble writes them block by block, and each
// such write costs the kernel a journal entry and small pages.
//
// Page allocation would then take a ninth of a busy machine's CPU time. The log's tables also bypass
// the page cache. The state's do not, because readers want recent rows.
type tableFS struct {
	vfs.FS

	pieces *sync.Pool
	// uncached is for tables that are seldom read: they go past the kernel's cache
	// where the file system can do that, and push nothing out of it.
	uncached bool
}

func newTableFS(fs vfs.FS, uncached bool) tableFS {
	return tableFS{FS: fs, uncached: uncached, pieces: &sync.Pool{New: func() any { return new(piece) }}}
}

// Create implements vfs.FS.
func (t tableFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := t.FS.Create(name, category)
	if err != nil || !strings.HasSuffix(name, ".sst") || f.Fd() == vfs.InvalidFd {
		return f, err
	}
	room, _ := t.pieces.Get().(*piece)
	return &tableFile{File: f, pieces: t.pieces, piece: room, direct: t.uncached && setDirect(f.Fd(), true) == nil}, nil
}

// Unwrap implements vfs.FS.
func (t tableFS) Unwrap() vfs.FS { return t.FS }

// tableFile is a table that is being written, from its beginning to its end.
type tableFile struct {
	vfs.File

	pieces *sync.Pool
	piece  *piece // nil once the file is closed
	filled int
	direct bool  // writes go past the kernel's cache
	err    error // the first of a write: the file has a hole from then on
}

// Write implements vfs.File.
func (f *tableFile) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		n := copy(f.piece[f.filled:], rest)
		rest = rest[n:]
		if f.filled += n; f.filled < pieceBytes {
			break
		}
		if err := f.flush(); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

// flush writes what has gathered.
func (f *tableFile) flush() error {
	if f.filled > 0 && f.err == nil {
		f.err = f.write(f.piece[:f.filled])
	}
	f.filled = 0
	return f.err
}

// write writes a piece. What the file system does not take directly, such as the
// short one at the end, goes through its cache, and so does all behind it.
func (f *tableFile) write(rest []byte) error {
	if f.direct {
		if len(rest) == pieceBytes {
			n, err := f.File.Write(rest)
			if !errors.Is(err, syscall.EINVAL) {
				return err
			}
			rest = rest[n:]
		}
		f.direct = false
		if err := setDirect(f.Fd(), false); err != nil {
			return err
		}
	}
	_, err := f.File.Write(rest)
	return err
}

// Sync implements vfs.File.
func (f *tableFile) Sync() error {
	if err := f.flush(); err != nil {
		return err
	}
	return f.File.Sync()
}

// SyncData implements vfs.File.
func (f *tableFile) SyncData() error {
	if err := f.flush(); err != nil {
		return err
	}
	return f.File.SyncData()
}

// SyncTo implements vfs.File. It is never a full sync, since the last piece has not been written.
func (f *tableFile) SyncTo(length int64) (fullSync bool, err error) {
	_, err = f.File.SyncTo(length)
	return false, err
}

// Close implements vfs.File.
func (f *tableFile) Close() error {
	err := f.flush()
	if f.piece != nil {
		f.pieces.Put(f.piece)
		f.piece = nil
	}
	return errors.Join(err, f.File.Close())
}
