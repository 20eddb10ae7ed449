package files

import (
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// OpenStored opens a content in the directory of a stopped node's [Shelf], and writes nothing there.
// It fails with [ErrAbsent] if there is no copy. It reads the copy once to check it, so that the
// caller can turn to another.
func OpenStored(disk vfs.FS, dir string, c Content) (io.ReadCloser, error) {
	shelf := &Shelf{fs: disk, dir: dir}
	r, err := shelf.open(c)
	if err != nil {
		return nil, err
	}
	if err := shelf.check(c.Sum, func(int) error { return nil }); err != nil {
		_ = r.Close()
		return nil, err
	}
	return r, nil
}
