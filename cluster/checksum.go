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

// summedLog gives each entry a checksum, which bolt has none of. It is in the entry's
// extensions, where earlier versions pass over it; their entries have none.
type summedLog struct {
	raft.LogStore
}

// errMisplaced is the cause when an entry's key may be damaged: then the log may be longer than it seems.
var errMisplaced = errors.New("is stored under another index")

func sumOf(l *raft.Log) []byte {
	head := fmt.Appendln(nil, l.Index, l.Term, uint8(l.Type))
	return binary.BigEndian.AppendUint32(nil, crc32.Update(crc32.ChecksumIEEE(head), crc32.IEEETable, l.Data))
}

func (s summedLog) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

func (s summedLog) StoreLogs(logs []*raft.Log) error {
	summed := make([]*raft.Log, len(logs))
	for i, l := range logs {
		summed[i] = new(*l)
		summed[i].Extensions = sumOf(l)
	}
	return s.LogStore.StoreLogs(summed)
}

func (s summedLog) GetLog(index uint64, l *raft.Log) error {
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

// check reads all entries. Those that a snapshot covers may be missing or damaged: spoiled is the
// last of them that is damaged, 0 if none is.
func (s summedLog) check(covered uint64) (spoiled uint64, err error) {
	first, err := s.FirstIndex()
	if err != nil {
		return 0, err
	}
	last, err := s.LastIndex()
	if err != nil {
		return 0, err
	}
	for i := max(min(first, covered+1), 1); i <= last; i++ {
		switch err := s.GetLog(i, new(raft.Log)); {
		case err == nil:
		case i > covered, errors.Is(err, errMisplaced):
			return 0, err
		case !errors.Is(err, raft.ErrLogNotFound):
			spoiled = i
		}
	}
	return spoiled, nil
}

// summedSnapshots gives the meta.json of each snapshot a checksum; raft has one for state.bin alone. It is
// the name of an empty file beside it, which a crash cannot tear. A snapshot may have none.
type summedSnapshots struct {
	raft.SnapshotStore

	dir string
}

const sumPrefix = "meta.crc-"

//nolint:revive // the parameters are raft's
func (s summedSnapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, cIndex uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(v, index, term, c, cIndex, t)
	if err != nil {
		return nil, err
	}
	return summedSink{sink, filepath.Join(s.dir, sink.ID())}, nil
}

type summedSink struct {
	raft.SnapshotSink

	dir string
}

func (s summedSink) Close() error {
	err := s.SnapshotSink.Close()
	if name := sumName(s.dir); err == nil && name != "" {
		_ = os.WriteFile(filepath.Join(s.dir, name), nil, 0o600) // the snapshot is stored either way
	}
	return err
}

// sumName is "" if the snapshot's description cannot be read.
func sumName(dir string) string {
	data, err := os.ReadFile(filepath.Join(dir, "meta.json"))
	if err != nil {
		return ""
	}
	return fmt.Sprint(sumPrefix, crc32.ChecksumIEEE(data))
}

func checkDescription(dir string) error {
	files, _ := os.ReadDir(dir) // whoever opens the snapshot is told
	want := sumName(dir)
	if want != "" && slices.ContainsFunc(files, func(f os.DirEntry) bool { return strings.HasPrefix(f.Name(), sumPrefix) && f.Name() != want }) {
		return damaged(filepath.Join(dir, "meta.json"), errors.New("it does not match its checksum"))
	}
	return nil
}

// checkSnapshot compares a snapshot with both its checksums, and returns its description. Unlike raft's
// store it writes nothing.
func checkSnapshot(dir string) (raft.SnapshotMeta, error) {
	var meta struct {
		raft.SnapshotMeta

		CRC []byte
	}
	description, state := filepath.Join(dir, "meta.json"), filepath.Join(dir, "state.bin")
	text, err := os.ReadFile(description)
	if err == nil {
		err = json.Unmarshal(text, &meta)
	}
	if term, index, ok := snapshotEnd(dir); err == nil && ok && (term != meta.Term || index != meta.Index) {
		err = errors.New("it does not match the name of its directory") // all that shows where it has no checksum
	}
	if err := cmp.Or(checkDescription(dir), damaged(description, err)); err != nil {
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
	return meta.SnapshotMeta, damaged(state, err)
}

// snapshotEnd returns the last entry that a snapshot covers, as raft has put it into its directory's name.
func snapshotEnd(dir string) (term, index uint64, ok bool) {
	_, err := fmt.Sscanf(filepath.Base(dir), "%d-%d-", &term, &index)
	return term, index, err == nil
}

// damaged takes an error for one about a file's content, unless it is the system's or another process has the file.
func damaged(path string, err error) error {
	if err == nil || errors.As(err, new(syscall.Errno)) || errors.Is(err, bolterrors.ErrTimeout) {
		return err
	}
	for _, system := range []string{"mmap allocate error", "file resize error", "file sync error"} { // bolt keeps only their text
		if strings.Contains(err.Error(), system) {
			return err
		}
	}
	return &raftlog.DamageError{Path: path, Err: err}
}

// reading does work on a bolt file, which panics or faults where its pages are damaged.
func reading(path string, work func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%v", p)
		}
		err = damaged(path, err)
	}()
	return work()
}
