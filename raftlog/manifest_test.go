package raftlog

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Each flush records its table's first and last key in the manifest, here 2 kB in all.
func TestManifestIsBounded(t *testing.T) {
	const limit = 32 << 10
	fs, key := vfs.NewMem(), make([]byte, 1<<10)
	s := openStores(t, fs, Options{MemTableBytes: limit})
	for i := range 100 {
		if err := errors.Join(s.state.Set(key, []byte{byte(i)}, pebble.NoSync), s.state.Flush()); err != nil {
			t.Fatal(err)
		}
	}
	closeStores(t, s)

	for _, path := range Ends(fs, "d") {
		info, err := fs.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		if info.Size() > 2*limit {
			t.Errorf("%s has %d bytes", path, info.Size())
		}
	}
}
