package state

import (
	"encoding/binary"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// undoMillis is how long an import can be undone.
const undoMillis = 14 * dayMillis

// UndoKind identifies what an import has deleted or overwritten. A value from 1 to 15 means that a user was removed
// from a set, such as the members. Such a value equals that set's [ImportedAs]. The numbers are durable, and an undo
// handles the kinds in numerical order.
type UndoKind byte

// The kinds other than sets. Each comment shows the rest of the row's key in [tableUndo], and what was lost. For a set,
// the rest of the key is | user |.
const (
	UndoDeletion UndoKind = 0  // no further key; the whole conversation
	UndoColumns  UndoKind = 16 // | import (8 bytes) | the name or properties
	UndoMessage  UndoKind = 17 // | seq (8 bytes) | import (8 bytes) | a message's content
	UndoBlock    UndoKind = 18 // a user's block of a conversation; recorded in a [blockMarker], not in this table
)

func (k UndoKind) isSet() bool { return k > UndoDeletion && k < UndoColumns }

// undoRow is a row of [tableUndo]: what an import has deleted or overwritten in a conversation.
//
// The command that makes the change also writes the row, so the two are atomic. The row is stored with its
// conversation, so splits, backups, erasure and retention treat the row like the original data. Only commands that
// carry an import's id write such rows, and those commands need format level 21. So below that level no such rows
// exist. Code that reads these rows therefore needs no level check, because it writes nothing if there are none.
type undoRow struct {
	Import int64 // the import's id
	Until  int64 // when a timer deletes the row, in milliseconds since 1970

	// The kind in the key says which of these is set.
	Deletion deletionUndo
	User     userUndo
	Columns  []ColumnUndo
	Message  messageUndo
}

func (r *undoRow) fields(f *fieldCodec) {
	f.values(&r.Import, &r.Until, &r.Deletion, &r.User, &r.Message)
	listField(f, &r.Columns)
}

func undoKey(s kernel.Scope, kind UndoKind, numbers ...uint64) []byte {
	key := append(s.Key(nil, tableUndo), byte(kind))
	for _, n := range numbers {
		key = binary.BigEndian.AppendUint64(key, n)
	}
	return key
}

// writeUndo writes a row. If the row is new, it also starts the row's timer.
func (t *txn) writeUndo(key []byte, row *undoRow) {
	if row.Until == 0 {
		row.Until = t.Stamp + undoMillis
		t.SetTimer(row.Until, timerUndo, key)
	}
	t.Put(key, encodeRow(row))
}

func (t *txn) deleteUndo(key []byte, row *undoRow) {
	t.ClearTimer(row.Until, timerUndo, key)
	t.Delete(key)
}

// sweepUndo handles the timer that ends the undo period, after which an import's change is final. If the function
// returns a refusal, the timer is kept.
func sweepUndo(t *txn, w kernel.Timer) kernel.Refusal {
	if table := kernel.KeyTable(w.Row); table == tableRecordMarker || table == tableUserRecordMarker {
		return sweepRecordUndo(t, w)
	}
	var row undoRow
	s, rest, err := kernel.SplitKey(w.Row)
	switch {
	case err != nil, len(rest) == 0, !loadRow(t, w.Row, &row), row.Until > w.Due: // a later import has rewritten the row, and has its own timer
	case row.Until > t.TrustedTime():
		return kernel.Conflict
	case UndoKind(rest[0]) != UndoDeletion:
		t.Delete(w.Row)
	case t.conversation(s) == nil: // during a restore, the conversation might not exist yet
		return kernel.NotFound
	case t.conversation(s).isRetracted(t):
		return t.conversation(s).purge(t)
	}
	return kernel.None
}

func undoBelongsToUser(o *RowOwner, value []byte, user wire.UserID) bool {
	return keyIsByteAndUser(o, value, user) && UndoKind(o.rest[0]).isSet()
}

func usersInUndo(_ *RowOwner, value []byte) userFields {
	var row undoRow
	if decodeRow(value, &row) != nil {
		return userFields{}
	}
	// An erasure might replace Deletion.Next, the next member to notify, with [Erased]. That id sorts before all
	// others, so the notifications then start again from the first member.
	return userFields{append(pointersTo(row.Message.Mentions), &row.Deletion.Next), func() []byte { return encodeRow(&row) }}
}
