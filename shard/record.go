package shard

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Position is where in the raft log a shard's state is, as its first row says.
type Position struct {
	Index, Term        uint64 // of the last entry that it has applied
	ConfigurationIndex uint64
	Configuration      raft.Configuration
}

// ReadPosition reads a row of a shard's range. It reports false for one that is
// not the shard's record, as when the state is still empty.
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

// ReadLog hands f the entries of the raft log in (after, upto] that change rows. It is false if the
// log does not have all of them any more.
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
