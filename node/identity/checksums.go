package identity

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/internal/smallfile"
	"github.com/quorate/quorate/raftlog"
)

// sumsName is a file in each part of a directory whose node has stopped in order. It has hashes of the files
// in which damage could pass for a torn write, or has no checksum to show it: lines of "hash name".
const sumsName = "stopped.sums"

// WriteSums writes them, of those files that exist.
func WriteSums(fs vfs.FS, dir string, paths []string) (err error) {
	for _, part := range parts() {
		var text []byte
		for _, path := range paths {
			if name, ok := strings.CutPrefix(path, fs.PathJoin(dir, part)+"/"); ok {
				if sum := sumOf(fs, path); sum != "" {
					text = fmt.Appendln(text, sum, name)
				}
			}
		}
		if text != nil {
			err = errors.Join(err, smallfile.Replace(fs, fs.PathJoin(dir, part), sumsName, text))
		}
	}
	return err
}

func sumOf(fs vfs.FS, path string) string {
	f, err := fs.Open(path)
	if err != nil {
		return ""
	}
	hash := xxhash.New()
	if _, err = io.Copy(hash, f); errors.Join(err, f.Close()) != nil {
		return ""
	}
	return strconv.FormatUint(hash.Sum64(), 16)
}

// Changed returns a file that has changed since the node stopped, and how that shows. Where none has, it
// deletes the sums: the files are about to be written to.
func Changed(fs vfs.FS, dir string) (path string, why error) {
	for _, part := range parts() {
		sums := fs.PathJoin(dir, part, sumsName)
		text, err := readFile(fs, sums)
		if err != nil || len(text) == 0 {
			continue
		}
		for line := range strings.Lines(string(text)) {
			want, name, _ := strings.Cut(strings.TrimSpace(line), " ")
			if got := sumOf(fs, fs.PathJoin(dir, part, name)); got != "" && got != want {
				return fs.PathJoin(dir, part, name), fmt.Errorf("it has changed since the node stopped, says %s", sums)
			}
		}
		if err := errors.Join(fs.Remove(sums), raftlog.SyncDir(fs, fs.PathJoin(dir, part))); err != nil {
			return "", err
		}
	}
	return changedName(fs, dir)
}

// changedName compares the two copies of the store's name. Those of two stores differ in many bytes.
// Neither has a checksum: unless just one of them can be read, the path names both.
func changedName(fs vfs.FS, dir string) (path string, why error) {
	path, other := fs.PathJoin(dir, fileName), fs.PathJoin(dir, "meta", fileName)
	a, _ := readFile(fs, path) // Look tells
	b, _ := readFile(fs, other)
	differ := 0
	for i := 0; len(a) == len(b) && i < len(a); i++ {
		if a[i] != b[i] {
			differ++
		}
	}
	if differ != 1 {
		return "", nil
	}
	_, errA := decode(a)
	_, errB := decode(b)
	if (errA == nil) == (errB == nil) {
		return path + " or " + other, errors.New("the two are copies, and differ in one byte")
	}
	if errA == nil {
		path, other = other, path
	}
	return path, fmt.Errorf("it differs from %s in one byte", other)
}
