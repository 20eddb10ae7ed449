package files

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/raftlog"
)

const (
	arriving = "arriving" // the directory of what is not whole yet
	whole    = "whole-"   // with a generation: the name of what says that it has had all files

	// writeBack is how much may wait to be written to the disk: a large file must not
	// have the sync of a raft log wait for it.
	writeBack = 1 << 20
)

// Shelf is the files on the disk of one node: each under the hash of its content, in a
// directory of its first two digits. Its methods may be called from any goroutine.
type Shelf struct {
	fs   vfs.FS
	dir  string
	full func() bool
	next atomic.Uint64 // names what arrives
}

// OpenShelf opens the files in a directory, which it makes. What had not arrived whole
// is removed. full tells whether the disk takes nothing any more.
func OpenShelf(disk vfs.FS, dir string, full func() bool) (*Shelf, error) {
	s := &Shelf{fs: disk, dir: dir, full: full}
	if err := disk.RemoveAll(disk.PathJoin(dir, arriving)); err != nil && !errors.Is(err, errNotExist) {
		return nil, fmt.Errorf("remove what has not arrived in %s: %w", dir, err)
	}
	if err := disk.MkdirAll(disk.PathJoin(dir, arriving), 0o700); err != nil {
		return nil, fmt.Errorf("make the directory of files: %w", err)
	}
	return s, errors.Join(raftlog.SyncDir(s.fs, disk.PathDir(dir)), raftlog.SyncDir(s.fs, dir))
}

var errNotExist = fs.ErrNotExist

// wasWhole tells whether markWhole was called for a generation of the node's data.
func (s *Shelf) wasWhole(generation uint32) bool {
	_, err := s.fs.Stat(s.fs.PathJoin(s.dir, whole+fmt.Sprint(generation)))
	return err == nil
}

func (s *Shelf) markWhole(generation uint32) error {
	file, err := s.fs.Create(s.fs.PathJoin(s.dir, whole+fmt.Sprint(generation)), vfs.WriteCategoryUnspecified)
	if err != nil {
		return fmt.Errorf("note that all files are there: %w", err)
	}
	return errors.Join(file.Close(), raftlog.SyncDir(s.fs, s.dir))
}

func (s *Shelf) path(sum Sum) (dir, path string) {
	name := sum.String()
	dir = s.fs.PathJoin(s.dir, name[:2])
	return dir, s.fs.PathJoin(dir, name)
}

// arrival is a file on its way to the disk.
type arrival struct {
	shelf *Shelf
	path  string
	file  vfs.File
	out   *blockWriter
	hash  hash.Hash
	size  int64
}

// begin takes a file. It ends with commit or abort.
func (s *Shelf) begin() (*arrival, error) {
	if s.full() {
		return nil, ErrFull
	}
	a := &arrival{shelf: s, hash: sha256.New(), path: s.fs.PathJoin(s.dir, arriving, fmt.Sprint(s.next.Add(1)))}
	file, err := s.fs.Create(a.path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, fmt.Errorf("make a file: %w", err)
	}
	a.file = vfs.NewSyncingFile(file, vfs.SyncingFileOptions{BytesPerSync: writeBack, NoSyncOnClose: true})
	if a.out, err = newBlockWriter(a.file); err != nil {
		a.abort()
		return nil, fmt.Errorf("write a file: %w", err)
	}
	return a, nil
}

// Write implements io.Writer.
func (a *arrival) Write(p []byte) (int, error) {
	if a.shelf.full() {
		return 0, ErrFull
	}
	a.hash.Write(p)
	a.size += int64(len(p))
	return a.out.Write(p)
}

// commit has the file stored, if it is what it is to be. It also renews the age of what
// was there before.
func (a *arrival) commit(want Content) error {
	defer a.abort()
	if [sha256.Size]byte(a.hash.Sum(nil)) != want.Sum || a.size != want.Size {
		return fmt.Errorf("%w: it is not what was sent", ErrDamaged)
	}
	if err := a.out.flush(); err != nil {
		return fmt.Errorf("write a file: %w", err)
	}
	if err := a.file.Sync(); err != nil {
		return fmt.Errorf("sync a file: %w", err)
	}
	s := a.shelf
	dir, path := s.path(want.Sum)
	if _, err := s.fs.Stat(dir); err != nil {
		if err := s.fs.MkdirAll(dir, 0o700); err != nil {
			return fmt.Errorf("make a directory of files: %w", err)
		}
		if err := raftlog.SyncDir(s.fs, s.dir); err != nil {
			return err
		}
	}
	if err := s.fs.Rename(a.path, path); err != nil {
		return fmt.Errorf("give a file its name: %w", err)
	}
	a.path = ""
	return raftlog.SyncDir(s.fs, dir)
}

// abort forgets the file, unless it is stored.
func (a *arrival) abort() {
	if a.file == nil {
		return
	}
	_ = a.file.Close() // it is synced, or gone
	a.file = nil
	if a.path != "" {
		_ = a.shelf.fs.Remove(a.path) // or the next start does
	}
}

// open opens a copy; ErrAbsent: there is none here.
func (s *Shelf) open(c Content) (*blockReader, error) {
	_, path := s.path(c.Sum)
	file, err := s.fs.Open(path)
	if errors.Is(err, errNotExist) {
		return nil, ErrAbsent
	}
	if err != nil {
		return nil, fmt.Errorf("open a file: %w", err)
	}
	r, err := newBlockReader(file)
	if err == nil && r.size != c.Size {
		err = ErrDamaged
	}
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return r, nil
}

// has tells whether there is a copy, of the right length.
func (s *Shelf) has(c Content) bool {
	_, path := s.path(c.Sum)
	info, err := s.fs.Stat(path)
	if err != nil {
		return false
	}
	size, ok := contentSize(info.Size())
	return ok && size == c.Size
}

// remove removes a copy.
func (s *Shelf) remove(sum Sum) error {
	_, path := s.path(sum)
	if err := s.fs.Remove(path); err != nil && !errors.Is(err, errNotExist) {
		return fmt.Errorf("remove a file: %w", err)
	}
	return nil
}

// removeOlder removes a copy, unless it was stored anew since some time. It takes it aside
// first, so that what is stored meanwhile is another file.
func (s *Shelf) removeOlder(sum Sum, than time.Time) (removed bool, err error) {
	_, path := s.path(sum)
	aside := s.fs.PathJoin(s.dir, arriving, fmt.Sprint(s.next.Add(1)))
	if err := s.fs.Rename(path, aside); err != nil {
		return false, fmt.Errorf("take a file aside: %w", err)
	}
	info, err := s.fs.Stat(aside)
	if err == nil && info.ModTime().Before(than) {
		return true, s.fs.Remove(aside)
	}
	return false, errors.Join(err, s.fs.Rename(aside, path))
}

// check reads a whole copy, and says whether it is what its name says. Between two
// blocks it calls pause with the bytes that it has read.
func (s *Shelf) check(sum Sum, pause func(read int) error) error {
	_, path := s.path(sum)
	file, err := s.fs.Open(path)
	if err != nil {
		return fmt.Errorf("open a file: %w", err)
	}
	r, err := newBlockReader(file)
	if err != nil {
		return errors.Join(err, file.Close())
	}
	defer func() { _ = r.Close() }()
	h := sha256.New()
	for buf := make([]byte, blockBytes); ; {
		n, err := r.Read(buf)
		h.Write(buf[:n])
		switch {
		case errors.Is(err, io.EOF) && Sum(h.Sum(nil)) == sum:
			return nil
		case errors.Is(err, io.EOF):
			return ErrDamaged
		case err != nil:
			return err
		}
		if err := pause(n); err != nil {
			return err
		}
	}
}

// directories lists those that there are.
func (s *Shelf) directories() ([]string, error) {
	names, err := s.fs.List(s.dir)
	if err != nil {
		return nil, fmt.Errorf("list the directories of files: %w", err)
	}
	var dirs []string
	for _, name := range names {
		if len(name) == 2 {
			dirs = append(dirs, name)
		}
	}
	return dirs, nil
}

// list lists the copies in a directory.
func (s *Shelf) list(dir string) ([]Sum, error) {
	names, err := s.fs.List(s.fs.PathJoin(s.dir, dir))
	if err != nil {
		return nil, fmt.Errorf("list files: %w", err)
	}
	var all []Sum
	for _, name := range names {
		if sum, err := ParseSum(name); err == nil { // else it is somebody else's
			all = append(all, sum)
		}
	}
	return all, nil
}
