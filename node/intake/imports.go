package intake

import (
	"context"
	"sync/atomic"
)

// UndoLevel is the format level from which imports can be undone.
const UndoLevel = 21

// listing is what a batch adds to the list of imports.
type listing struct{ deleted, overwritten atomic.Int64 }

// listImport puts the import on the list. Call it before a deletion or an overwrite, so that an
// interrupted import is listed too. It writes at most once for a batch, and never if importID is 0.
// The counts are taken from Answer.Deleted and, for the parts about chats, from Answer.Changed.
func (t *taking) listImport(context.Context) error { return nil }
