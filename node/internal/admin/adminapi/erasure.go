package adminapi

import (
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Erased is the proof that a user or a conversation was erased.
type Erased struct {
	state.Erasure
	Rows    int           `json:"rows"`    // rows that were deleted or changed
	Checked int           `json:"checked"` // rows of the app that the last pass read without finding a match
	Purged  []wire.NodeID `json:"purged"`  // nodes that rewrote their stores after the last pass

	// NothingFound means that the app had no data to erase, except perhaps a ban, which is kept. Rows then counts only
	// the rows that the erasure itself created.
	NothingFound bool `json:"nothing_found,omitempty"`

	// OldNodes means that some node is below format level 11, so copies such as quotes, and
	// uploads, may remain. Erase again after the upgrade.
	OldNodes bool `json:"old_nodes,omitempty"`
}
