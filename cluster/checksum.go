package cluster

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"hash/crc64"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/hashicorp/raft"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/quorate/quorate/raftlog"
)

// checksumLog adds a checksum to each log entry, because bolt does not checksum its data. The checksum is stored in the
// entry's Extensions field, which older versions of Quorate ignore. Entries written by those versions have no checksum.
type checksumLog struct {
	raft.LogStore
}

// errMisplaced means that an entry is stored under a key other than its index, so the key might be corrupt. The log
// might then be longer than it appears.
var errMisplaced = errors.New("is stored under another index")

func sumOf(l *raft.Log) []byte {
	head := fmt.Appendln(nil, l.Index, l.Term, uint8(l.Type))
	return binary.BigEndian.AppendUint32(nil, crc32.Update(crc32.ChecksumIEEE(head), crc32.IEEETable, l.Data))
}

func (s checksumLog) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

func (s checksumLog) StoreLogs(logs []*raft.Log) error {
	summed := make([]*raft.Log, len(logs))
	for i, l := range logs {
		summed[i] = new(*l)
		summed[i].Extensions = sumOf(l)
	}
	return s.LogStore.StoreLogs(summed)
}

func (s checksumLog) GetLog(index uint64, l *raft.Log) error {
	if err := s.LogStore.GetLog(index, l); err != nil {
		return err
	}
	if len(l.Extensions) > 0 && !bytes.Equal(l.Extensions, sumOf(l)) {
		return fmt.Errorf("entry %d does not match its checksum: %w", index, ErrDamaged)
	}
	if l.Index != index {
		return fmt.Errorf("entry %d %w: %w", l.Index, errMisplaced, ErrDamaged)
	}
	l.Extensions = nil
	return nil
}

// check verifies all entries. Entries up to snapshotIndex are also in a snapshot, so they are allowed to be missing or
// corrupt, but not misplaced ([errMisplaced]). check returns the index of the last corrupt entry up to snapshotIndex,
// or 0 if there is none.
func (s checksumLog) check(snapshotIndex uint64) (lastCorrupt uint64, err error) {
	first, err := s.FirstIndex()
	if err != nil {
		return 0, err
	}
	last, err := s.LastIndex()
	if err != nil {
		return 0, err
	}
	for i := max(min(first, snapshotIndex+1), 1); i <= last; i++ {
		switch err := s.GetLog(i, new(raft.Log)); {
		case err == nil:
		case i > snapshotIndex, errors.Is(err, errMisplaced):
			return 0, err
		case !errors.Is(err, raft.ErrLogNotFound):
			lastCorrupt = i
		}
	}
	return lastCorrupt, nil
}

// checksumSnapshots adds a checksum for each snapshot's meta.json, because raft has a checksum only for state.bin. The
// added checksum is stored in the name of an empty file next to meta.json, so a crash cannot leave the checksum partly
// written. A snapshot without that empty file is still valid.
type checksumSnapshots struct {
	raft.SnapshotStore

	dir string
}

const sumPrefix = "meta.crc-"

//nolint:revive // the parameters are raft's
func (s checksumSnapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, cIndex uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(v, index, term, c, cIndex, t)
	if err != nil {
		return nil, err
	}
	return checksumSink{sink, filepath.Join(s.dir, sink.ID())}, nil
}

type checksumSink struct {
	raft.SnapshotSink

	dir string
}

func (s checksumSink) Close() error {
	err := s.SnapshotSink.Close()
	if name := sumName(s.dir); err == nil && name != "" {
		_ = os.WriteFile(filepath.Join(s.dir, name), nil, 0o600) // the snapshot is stored either way
	}
	return err
}

// sumName returns the name of the checksum file for the snapshot in dir, or "" if its meta.json cannot be read.
func sumName(dir string) string {
	data, err := os.ReadFile(filepath.Join(dir, "meta.json"))
	if err != nil {
		return ""
	}
	return fmt.Sprint(sumPrefix, crc32.ChecksumIEEE(data))
}

func checkSnapshotMeta(dir string) error {
	files, _ := os.ReadDir(dir) // opening the snapshot reports this error
	want := sumName(dir)
	if want != "" && slices.ContainsFunc(files, func(f os.DirEntry) bool { return strings.HasPrefix(f.Name(), sumPrefix) && f.Name() != want }) {
		return asDamage(filepath.Join(dir, "meta.json"), errors.New("it does not match its checksum"))
	}
	return nil
}

// checkSnapshot verifies the checksums of a snapshot's meta.json and state.bin, and returns its metadata. Unlike raft's
// snapshot store, it writes nothing.
func checkSnapshot(dir string) (raft.SnapshotMeta, error) {
	var meta struct {
		raft.SnapshotMeta

		CRC []byte
	}
	metaPath, state := filepath.Join(dir, "meta.json"), filepath.Join(dir, "state.bin")
	text, err := os.ReadFile(metaPath)
	if err == nil {
		err = json.Unmarshal(text, &meta)
	}
	if term, index, ok := snapshotEnd(dir); err == nil && ok && (term != meta.Term || index != meta.Index) {
		err = errors.New("it does not match the name of its directory") // the only check possible without a checksum file
	}
	if err := cmp.Or(checkSnapshotMeta(dir), asDamage(metaPath, err)); err != nil {
		return raft.SnapshotMeta{}, err
	}
	f, err := os.Open(state)
	if err != nil {
		return raft.SnapshotMeta{}, err
	}
	sum := crc64.New(crc64.MakeTable(crc64.ECMA))
	_, err = io.Copy(sum, f)
	if err = errors.Join(err, f.Close()); err == nil && !bytes.Equal(sum.Sum(nil), meta.CRC) {
		err = errors.New("it does not match its checksum")
	}
	return meta.SnapshotMeta, asDamage(state, err)
}

// snapshotEnd returns the term and index of the last entry that a snapshot covers. It parses them from the directory
// name that raft chose.
func snapshotEnd(dir string) (term, index uint64, ok bool) {
	_, err := fmt.Sscanf(filepath.Base(dir), "%d-%d-", &term, &index)
	return term, index, err == nil
}

// asDamage wraps err in a [*raftlog.DamageError] for path. It returns err unchanged if err is nil, an operating system
// error or a timeout on the file lock.
func asDamage(path string, err error) error {
	if err == nil || errors.As(err, new(syscall.Errno)) || errors.Is(err, bolterrors.ErrTimeout) {
		return err
	}
	for _, system := range []string{"mmap allocate error", "file resize error", "file sync error"} { // bolt does not wrap these OS errors, so match the text
		if strings.Contains(err.Error(), system) {
			return err
		}
	}
	return &raftlog.DamageError{Path: path, Err: err}
}

// guardBolt calls a function that uses the bolt file at path, and passes the function's error through asDamage. On
// corrupt pages, bolt panics or causes a memory fault. guardBolt turns both into errors.
func guardBolt(path string, work func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%v", p)
		}
		err = asDamage(path, err)
	}()
	return work()
}
