package cluster

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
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
	if l.Index != index || len(l.Extensions) > 0 && !bytes.Equal(l.Extensions, sumOf(l)) {
		return fmt.Errorf("entry %d does not match its checksum: %w", index, ErrDamaged)
	}
	l.Extensions = nil
	return nil
}

// check reads all entries. Those that a snapshot covers may be missing.
func (s summedLog) check(covered uint64) error {
	first, err := s.FirstIndex()
	if err != nil {
		return err
	}
	last, err := s.LastIndex()
	for i := max(min(first, covered+1), 1); err == nil && i <= last; i++ {
		if err = s.GetLog(i, new(raft.Log)); errors.Is(err, raft.ErrLogNotFound) && i <= covered {
			err = nil
		}
	}
	return err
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

// checkSnapshots reads all snapshots in a directory, and returns the index of the newest.
func checkSnapshots(store raft.SnapshotStore, dir string) (newest uint64, err error) {
	all, err := os.ReadDir(dir)
	if err != nil {
		return 0, err
	}
	for _, one := range all {
		if err := checkDescription(filepath.Join(dir, one.Name())); err != nil {
			return 0, err
		}
		meta, data, err := store.Open(one.Name()) // which compares the checksum
		if errors.Is(err, os.ErrNotExist) || !one.IsDir() {
			continue // a crash came while it was deleted
		}
		if err != nil {
			return 0, damaged(filepath.Join(dir, one.Name(), "state.bin"), err)
		}
		_ = data.Close() // it was only read
		newest = max(newest, meta.Index)
	}
	return newest, nil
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
