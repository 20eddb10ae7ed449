package node

import (
	"github.com/quorate/quorate/node/internal/admin/erasure"
	"github.com/quorate/quorate/shard/state"
)

// Concerns reports whether e, the erasure of a user or a conversation, would delete or change the given key-value row
// of a shard's state.
func Concerns(e *state.Erasure, key, value []byte) bool { return erasure.Concerns(e, key, value) }
