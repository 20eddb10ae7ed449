package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/hashicorp/raft"
)

// errRewind means that a snapshot is older than the applied state.
var errRewind = errors.New("the snapshot is older than the record")

// fsm is the state machine of the meta group, the raft group for the cluster's metadata. It publishes each new [Table],
// and calls fatal if it cannot apply an entry.
type fsm struct {
	tables *tableHolder
	fatal  func(error)
}

var _ raft.ConfigurationStore = (*fsm)(nil)

// Apply implements raft.FSM. It always returns a Result. The entry is already committed, so if Apply cannot decode it,
// the process must stop.
func (f *fsm) Apply(l *raft.Log) any {
	c, err := decodeCommand(l.Data)
	if err != nil {
		// Skipping the entry would make this node diverge from the others.
		err = fmt.Errorf("apply entry %d of the meta group: %w", l.Index, err)
		if !json.Valid(l.Data) { // no version writes invalid JSON, so this is corruption
			err = fmt.Errorf("%w: %w", ErrDamaged, err)
		}
		f.fatal(err)
		panic(err)
	}
	next, res := f.tables.table.Load().apply(l.Index, c)
	f.tables.put(next)
	return res
}

// StoreConfiguration implements raft.ConfigurationStore. It does nothing, but without it raft refuses to take a
// snapshot between a configuration change and the next command.
func (f *fsm) StoreConfiguration(uint64, raft.Configuration) {}

// Snapshot implements raft.FSM. A table never changes, so it is its own
// snapshot.
func (f *fsm) Snapshot() (raft.FSMSnapshot, error) { return tableSnapshot{f.tables.table.Load()}, nil }

// Restore implements raft.FSM. It rejects a snapshot that is older than the current table. Raft has no such check, and
// a leader might send a snapshot to a follower that has already applied later entries.
func (f *fsm) Restore(r io.ReadCloser) error {
	data, err := io.ReadAll(io.LimitReader(r, maxRecordBytes+1))
	if err != nil {
		return fmt.Errorf("read a snapshot of the meta group: %w", err)
	}
	rec, err := decodeRecord(data)
	if err != nil {
		return fmt.Errorf("restore the meta group: %w", err)
	}
	if have := f.tables.table.Load().Index(); rec.Index < have {
		return fmt.Errorf("restore the meta group from index %d, being at %d: %w", rec.Index, have, errRewind)
	}
	f.tables.put(newTable(rec))
	return nil
}

type tableSnapshot struct{ table *Table }

// Persist implements raft.FSMSnapshot.
func (s tableSnapshot) Persist(sink raft.SnapshotSink) error {
	data, err := encodeRecord(&s.table.rec)
	if err != nil {
		return errors.Join(err, sink.Cancel())
	}
	if _, err := sink.Write(data); err != nil {
		return errors.Join(fmt.Errorf("write a snapshot of the meta group: %w", err), sink.Cancel())
	}
	return sink.Close()
}

// Release implements raft.FSMSnapshot.
func (tableSnapshot) Release() {}
