package adminapi

import (
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Erased is the proof that a user or a conversation was erased.
type Erased struct {
	state.Erasure
	Rows    int           `json:"rows"`    // rows that matched, and were deleted or changed; excludes rows that only lost a copy, such as a quote
	Checked int           `json:"checked"` // rows of the app that the last scan read without finding a match
	Purged  []wire.NodeID `json:"purged"`  // nodes that rewrote their stores after the last scan

	// NothingFound means that the app had no data to erase. A ban of the user does not count as such data, because an
	// erasure keeps bans. If NothingFound is true, Rows counts only the rows that the erasure itself created.
	NothingFound bool `json:"nothing_found,omitempty"`

	// OldNodes means that some node runs a version that is too old (below format level 11) for a full erasure. Uploaded
	// files might remain, and so might copies of messages, such as quotes. Erase again after the upgrade.
	OldNodes bool `json:"old_nodes,omitempty"`
}
