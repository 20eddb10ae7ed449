package raftlog

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// TestTablesAreWrittenWhole wants a real file system: others have no cache to go past.
func TestTablesAreWrittenWhole(t *testing.T) {
	want := make([]byte, 3*bufferBytes+1000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(want)
	for name, fs := range map[string]tableFS{
		"cached":   newTableFS(vfs.Default, false),
		"uncached": newTableFS(vfs.Default, true),
		"refused":  newTableFS(failingOnce{vfs.Default, syscall.EINVAL}, true),
	} {
		for _, syncAt := range []int{0, 1, bufferBytes, 2*bufferBytes + 1, len(want)} {
			path := filepath.Join(t.TempDir(), "1.sst")
			f, err := fs.Create(path, vfs.WriteCategoryUnspecified)
			if err != nil {
				t.Fatal(err)
			}
			err = errors.Join(writeBlocks(f, want[:syncAt]), f.SyncData())
			if got, _ := os.ReadFile(path); err != nil || !bytes.Equal(got, want[:syncAt]) {
				t.Errorf("%s: a sync after %d bytes leaves %d: %v", name, syncAt, len(got), err)
			}
			err = errors.Join(writeBlocks(f, want[syncAt:]), f.Close())
			if got, _ := os.ReadFile(path); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%s, synced at %d: the file has other bytes, %d of %d: %v", name, syncAt, len(got), len(want), err)
			}
		}
	}
}

func TestTableWithAHoleIsNeverSynced(t *testing.T) {
	f, err := newTableFS(failingOnce{vfs.Default, syscall.ENOSPC}, false).Create(filepath.Join(t.TempDir(), "1.sst"), vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}
	for i, err := range []error{writeBlocks(f, make([]byte, 2*bufferBytes)), f.Sync(), f.SyncData(), f.Close()} {
		if !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("call %d: %v, want the error of the write", i, err)
		}
	}
}

func writeBlocks(f vfs.File, data []byte) error {
	for block := range slices.Chunk(data, 70_001) {
		if _, err := f.Write(block); err != nil {
			return err
		}
	}
	return nil
}

// failingOnce is a file system that fails the first whole piece of a file. With EINVAL it refuses
// a direct write, and so only where a file can be set to those.
type failingOnce struct {
	vfs.FS

	errno syscall.Errno
}

func (r failingOnce) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := r.FS.Create(name, category)
	return &failingFile{File: f, errno: r.errno}, err
}

type failingFile struct {
	vfs.File

	errno  syscall.Errno
	writes int
}

func (f *failingFile) Write(p []byte) (int, error) {
	if f.writes++; f.writes == 1 && len(p) == bufferBytes && (f.errno != syscall.EINVAL || setDirect(f.Fd(), true) == nil) {
		return 0, &os.PathError{Op: "write", Err: f.errno}
	}
	return f.File.Write(p)
}

// TestLargeRowsHaveOwnBlocks checks that reading a small row does not load a large one beside it.
func TestLargeRowsHaveOwnBlocks(t *testing.T) {
	s := openStores(t, vfs.NewMem(), Options{})
	defer closeStores(t, s)
	db, random := s.State(), rand.NewChaCha8([32]byte{})
	for key, size := range map[string]int{"xa": 500, "xb": 200 << 10, "xc": 500} {
		value := make([]byte, size)
		_, _ = random.Read(value)
		if err := db.Set([]byte(key), value, pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Flush(); err != nil {
		t.Fatal(err)
	}
	it, err := db.NewIter(nil)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = it.Close() }()
	found := it.SeekPrefixGE([]byte("xc")) && it.SeekPrefixGE([]byte("xa")) // a seek to a near later key steps through the rows between
	if read := it.Stats().InternalStats.BlockBytes; !found || read > 16<<10 {
		t.Errorf("found the small rows: %v, after reading %d bytes; want them within a block", found, read)
	}
}
