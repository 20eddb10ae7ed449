package node

import (
	"github.com/quorate/quorate/node/internal/admin/erasure"
	"github.com/quorate/quorate/shard/state"
)

// Concerns reports whether an erasure would delete or change a row.
func Concerns(e *state.Erasure, key, value []byte) bool { return erasure.Concerns(e, key, value) }
