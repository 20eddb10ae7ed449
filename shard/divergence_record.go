package shard

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

// Difference records that a replica has diverged: it has applied the same log as other replicas of its shard, but holds
// different rows.
type Difference struct {
	Others []wire.NodeID `json:"others"` // nodes whose replicas differ from this one
	// The field After is the last log index at which this replica is known to have matched one of the others, or 0 if
	// there is no such index. The field At is the first index at which this replica is known to differ.
	After uint64 `json:"after"`
	At    uint64 `json:"at"`
	// Tie means that equally many replicas agree and disagree with this one, so no majority decides which side is
	// correct.
	Tie bool `json:"tie,omitempty"`
	// Trusted means that this replica was declared the correct one and is in service.
	Trusted bool `json:"trusted,omitempty"`
}

func (d *Difference) String() string {
	others := make([]string, len(d.Others))
	for i, id := range d.Others {
		others[i] = string(id)
	}
	text := fmt.Sprintf("holds other rows than %s, from an entry between %d and %d on", strings.Join(others, " and "), d.After+1, d.At)
	if d.Tie {
		text += "; nobody can tell which of them is right"
	}
	return text
}

// differenceKey is the key in Raft's stable store that marks a replica as out of service. The stable store is kept with
// the Raft log, so rebuilding the replica removes the mark.
const differenceKey = "OutOfService"

const differenceVersion = 1

// storedDifference is the JSON value under differenceKey: a Difference with a format version.
type storedDifference struct {
	Version int `json:"v"`
	Difference
}

// ReadDifference returns the divergence record in a replica's stable store, or nil if the replica was never taken out
// of service. The record remains after the replica is marked as trusted.
func ReadDifference(replica raft.StableStore) (*Difference, error) {
	text, err := replica.Get([]byte(differenceKey))
	if err != nil || len(text) == 0 {
		return nil, err
	}
	var d storedDifference
	if err := json.Unmarshal(text, &d); err != nil {
		return nil, fmt.Errorf("read why the replica is out of service: %w", err)
	}
	if d.Version != differenceVersion {
		return nil, fmt.Errorf("read why the replica is out of service: its version is %d, this program reads %d", d.Version, differenceVersion)
	}
	return &d.Difference, nil
}

// SetDifference stores a replica's divergence record. Unless d.Trusted is set, the record marks the replica as out of
// service.
func SetDifference(replica raft.StableStore, d *Difference) error {
	text, err := json.Marshal(storedDifference{differenceVersion, *d})
	if err != nil {
		return err
	}
	return replica.Set([]byte(differenceKey), text)
}
