package raftlog

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Pebble treats a bad chunk in its newest write-ahead log, or in its manifest, as a write torn by a power cut. It
// silently drops everything after that chunk. So Open scans these files first, and reports corruption if a later chunk
// proves that the bad one had been synced.
//
// The files consist of blocks, and each block consists of chunks. Numbers are little-endian. A chunk has the layout
// below, except that a manifest's chunks have no log number and no synced offset:
//
//	| checksum (4 bytes) | length (2 bytes) | type (1 byte) | log number (4 bytes) | synced offset (8 bytes) | payload |
const (
	chunkBlock            = 32 << 10 // the size of a block, in bytes
	manifestHead, walHead = 7, 19    // the size of a chunk's header in a manifest and in a write-ahead log
	firstChunk            = 2        // in a manifest, chunk types up to this one begin a record
	syncChunk             = 9        // chunk types from this one on have a synced offset; only a store's first log has lower ones
)

// Ends returns the paths of the files that Pebble appends to: both manifests and the newest write-ahead log.
func Ends(fs vfs.FS, dir string) (paths []string) {
	for _, store := range []string{"log", "state"} {
		// Whatever fails here fails again when the store is opened.
		if d, err := pebble.Peek(fs.PathJoin(dir, store), fs); err == nil && d.Exists {
			paths = append(paths, d.ManifestFilename)
		}
	}
	names, _ := fs.List(fs.PathJoin(dir, "log"))
	if names = slices.DeleteFunc(names, func(name string) bool { return logNumber(name) == 0 }); len(names) > 0 {
		paths = append(paths, fs.PathJoin(dir, "log", slices.MaxFunc(names, func(a, b string) int { return cmp.Compare(logNumber(a), logNumber(b)) })))
	}
	return paths
}

// logNumber returns the number of a write-ahead log, or 0 for any other file.
func logNumber(name string) uint64 {
	number, _ := strconv.ParseUint(strings.TrimSuffix(name, ".log"), 10, 64)
	return number
}

// checkTails returns a [*DamageError] if synced data is corrupt in one of the files that [Ends] lists.
func checkTails(fs vfs.FS, dir string) error {
	for _, path := range Ends(fs, dir) {
		f, err := fs.Open(path)
		if err != nil {
			continue
		}
		r := chunkReader{log: uint32(logNumber(fs.PathBase(path))), bad: -1}
		damaged := r.isCorrupt(f)
		if _ = f.Close(); damaged {
			return &DamageError{Path: path, Err: fmt.Errorf("what was synced at byte %d has changed", r.bad)}
		}
	}
	return nil
}

// chunkReader scans the chunks of one manifest or write-ahead log.
type chunkReader struct {
	log    uint32   // the log number, or 0 for a manifest
	bad    int      // the offset of the first bad chunk, or -1
	synced []uint64 // the distinct synced offsets in the good chunks after the first bad one
}

// isCorrupt reports whether the file has a bad chunk that had already been synced.
func (r *chunkReader) isCorrupt(f io.Reader) bool {
	head, block := walHead, make([]byte, chunkBlock)
	if r.log == 0 {
		head = manifestHead
	}
	for base := 0; ; base += chunkBlock {
		size, err := io.ReadFull(f, block)
		for at := 0; at+head <= size; {
			chunk := block[at:min(size, at+head+int(binary.LittleEndian.Uint16(block[at+4:])))]
			good := r.isGood(chunk)
			if good && r.bad >= 0 && r.provesSynced(chunk) {
				return true
			}
			if !good && r.bad >= 0 {
				break
			} // the rest of the block may be left over from a recycled log
			if !good {
				r.bad = base + at
			}
			at += len(chunk)
		}
		if err != nil {
			return false
		}
	}
}

// isGood reports whether a chunk has a valid checksum. In a write-ahead log, the chunk must also have a synced offset
// and this log's number.
func (r *chunkReader) isGood(chunk []byte) bool {
	sum := bits.RotateLeft32(crc32.Checksum(chunk[6:], crc32.MakeTable(crc32.Castagnoli)), -15) + 0xa282ead8
	return sum == binary.LittleEndian.Uint32(chunk) && (r.log == 0 || chunk[6] >= syncChunk && r.log == binary.LittleEndian.Uint32(chunk[7:]))
}

// provesSynced reports whether a good chunk was written after the bad one had been synced.
//
// In a manifest, each record is synced before the next is written, so any later record is proof. In a write-ahead log,
// each chunk states how far the file had been synced when the chunk was written. A synced offset beyond the bad chunk
// is proof.
//
// Once a block has filled up, Pebble writes synced offsets that are too low. Those offsets still grow with each sync,
// so three distinct offsets after the bad chunk are proof too. They show that two syncs finished after the bad chunk
// was written. The second sync must then have begun after that write, and so has covered the bad chunk.
func (r *chunkReader) provesSynced(chunk []byte) bool {
	if r.log == 0 {
		return chunk[6] <= firstChunk
	}
	offset := binary.LittleEndian.Uint64(chunk[11:])
	r.synced = slices.Compact(append(r.synced, offset))
	return offset > uint64(r.bad) || len(r.synced) > 2
}
