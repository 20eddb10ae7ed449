package shard

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Position is the Raft log position of a shard's state. It is stored in the shard's first row, which is called its
// record.
type Position struct {
	Index, Term        uint64 // of the last applied entry
	ConfigurationIndex uint64
	Configuration      raft.Configuration
}

// ReadPosition decodes a Position from a row in a shard's range. It returns false if the row is not the shard's record,
// or if no entry has been applied.
func ReadPosition(slots wire.SlotRange, key, value []byte) (Position, bool, error) {
	if !bytes.Equal(key, kernel.RecordKey(slots)) {
		return Position{}, false, nil
	}
	record, err := kernel.DecodeRecord(value)
	if err != nil {
		return Position{}, false, fmt.Errorf("read the record of slots %s: %w", slots, err)
	}
	p := Position{Index: record.Applied, Term: record.Term, ConfigurationIndex: record.ConfigurationIndex}
	if len(record.Configuration) > 0 {
		p.Configuration = raft.DecodeConfiguration(record.Configuration)
	}
	return p, record.Applied > 0, nil
}

// ReadLog calls f for each command entry of the Raft log whose index is in the range (after, upto]. It returns false if
// the log no longer has all entries of that range.
func ReadLog(r *Replica, after, upto uint64, f func(kernel.LogEntry) error) (bool, error) {
	for i := after + 1; i <= upto; i++ {
		var l raft.Log
		err := r.group.stores.Log.GetLog(i, &l)
		if errors.Is(err, raft.ErrLogNotFound) {
			return false, nil
		}
		if err == nil && l.Type == raft.LogCommand {
			err = f(kernel.LogEntry{Index: l.Index, Term: l.Term, Data: l.Data})
		}
		if err != nil {
			return false, err
		}
	}
	return after <= upto, nil
}
