package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// UndoEntry is something that an import has deleted or overwritten. See [LedgerQuery.Undo].
type UndoEntry struct {
	Conversation wire.ConversationID
	What         UndoKind
	Key          []byte      `json:",omitempty"` // for [UndoImport]
	Outcome      UndoOutcome // what undoing this item now would do, assuming that the conversation is not deleted

	Type    string         `json:",omitempty"` // of an [UndoRecord]: its type in the history format
	Owner   wire.UserID    `json:",omitempty"` // of an [UndoRecord]: its root, if that is a user
	User    wire.UserID    `json:",omitempty"`
	Message wire.MessageID `json:",omitempty"`
	Columns []ColumnUndo   `json:",omitempty"` // the conversation's name and properties that the import has overwritten
}

// visitUndoRow adds a row of tableUndo to the page, if the import in [LedgerQuery.Undo] wrote that row.
func (w *ledgerWalk) visitUndoRow(s kernel.Scope, rest, value []byte) []byte {
	var item undoItem
	if len(rest) == 0 || !readRow(w.v, value, &item) || item.Import != w.query.Undo {
		return nil
	}
	w.bytes += len(value) + frameOverheadBytes
	if !w.load(s) && !w.current.isRetracted(w.v) {
		return nil
	}
	item.kind, item.rest = UndoKind(rest[0]), rest[1:]
	e := UndoEntry{Conversation: w.current.id(), What: item.kind, Key: item.rest, Outcome: item.outcome(w.v, w.current, 0), Columns: item.Columns}
	if item.kind.isSet() {
		e.User = item.user()
	} else if item.kind == UndoMessage && e.Outcome != UndoNotNeeded {
		e.Message = loadMessage(w.v, s, item.seq()).ID
	}
	w.undo = append(w.undo, e)
	return nil
}

// visitLiftedBlock adds a user's block of a conversation to the page, if the import in [LedgerQuery.Undo] removed that
// block.
func (w *ledgerWalk) visitLiftedBlock(s kernel.Scope, rest, value []byte) []byte {
	var marker blockMarker
	if id := wire.ConversationID(rest); readRow(w.v, value, &marker) && marker.Import == w.query.Undo {
		w.undo = append(w.undo, UndoEntry{Conversation: id, What: UndoBlock, User: wire.UserID(s.Root), Outcome: marker.undoOutcome(w.v, s, id)})
	}
	return nil
}

// Retraction returns the command with which an import has deleted a conversation. The command's precondition is left
// unset. The result is nil if no import has deleted the conversation, or if the deletion can no longer be undone.
func (s Imports) Retraction(id wire.ConversationID) (retraction *RetractConversation, err error) {
	err = s.view(func(v *kernel.View) {
		var row undoRow
		if loadRow(v, undoKey(conversationScope(s.app, id), UndoDeletion), &row) && !row.Deletion.Revived {
			retraction = &RetractConversation{ID: id, Import: row.Import, Proven: row.Deletion.Proven}
		}
	})
	return retraction, err
}
