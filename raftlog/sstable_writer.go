package raftlog

import (
	"errors"
	"strings"
	"sync"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// bufferBytes is how much of a table is written at once. Go aligns allocations of this size to pages, which O_DIRECT
// requires.
const bufferBytes = 256 << 10

type writeBuffer [bufferBytes]byte

// tableFS buffers the writes of a store's tables. Pebble writes block by block. Each such write costs the kernel a
// journal entry and small page allocations. Without buffering, those allocations would take a ninth of a busy machine's
// CPU time.
//
// Writes of the log store's tables also bypass the page cache. Writes of the state store's tables do not, because that
// store's recent rows are read often.
type tableFS struct {
	vfs.FS

	buffers *sync.Pool
	// uncached is for tables that are seldom read. If the file system supports it, their writes bypass the page cache,
	// and so evict nothing from it.
	uncached bool
}

func newTableFS(fs vfs.FS, uncached bool) tableFS {
	return tableFS{FS: fs, uncached: uncached, buffers: &sync.Pool{New: func() any { return new(writeBuffer) }}}
}

// Create implements vfs.FS.
func (t tableFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := t.FS.Create(name, category)
	if err != nil || !strings.HasSuffix(name, ".sst") || f.Fd() == vfs.InvalidFd {
		return f, err
	}
	buffer, _ := t.buffers.Get().(*writeBuffer)
	return &tableFile{File: f, buffers: t.buffers, buffer: buffer, direct: t.uncached && setDirect(f.Fd(), true) == nil}, nil
}

// Unwrap implements vfs.FS.
func (t tableFS) Unwrap() vfs.FS { return t.FS }

// tableFile is a table that is being written sequentially.
type tableFile struct {
	vfs.File

	buffers *sync.Pool
	buffer  *writeBuffer // nil once the file is closed
	filled  int
	direct  bool  // writes bypass the page cache
	err     error // the first write error; it is permanent, because the file is then missing data
}

// Write implements vfs.File.
func (f *tableFile) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		n := copy(f.buffer[f.filled:], rest)
		rest = rest[n:]
		if f.filled += n; f.filled < bufferBytes {
			break
		}
		if err := f.flush(); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

// flush writes the buffered bytes.
func (f *tableFile) flush() error {
	if f.filled > 0 && f.err == nil {
		f.err = f.write(f.buffer[:f.filled])
	}
	f.filled = 0
	return f.err
}

// write writes one buffer. If direct I/O is impossible, as for the short last buffer, it uses the page cache for this
// write and all later ones.
func (f *tableFile) write(rest []byte) error {
	if f.direct {
		if len(rest) == bufferBytes {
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

// SyncTo implements vfs.File. It never reports a full sync, because the buffered bytes have not been written.
func (f *tableFile) SyncTo(length int64) (fullSync bool, err error) {
	_, err = f.File.SyncTo(length)
	return false, err
}

// Close implements vfs.File.
func (f *tableFile) Close() error {
	err := f.flush()
	if f.buffer != nil {
		f.buffers.Put(f.buffer)
		f.buffer = nil
	}
	return errors.Join(err, f.File.Close())
}
