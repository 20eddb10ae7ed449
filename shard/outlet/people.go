package outlet

import (
	"math"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// PeopleTypes returns the types of events about people that the shard records for an app.
func PeopleTypes(t *kernel.Txn, app wire.AppID) peopleevent.Set {
	return loadCursor(t, cursorKey(t.Slots().First, app, peopleevent.SinkName)).Types
}

// PeopleDelivered returns which events in a slot's log are no longer needed for delivery. An event qualifies if its
// offset is in one of the ranges (after, upto], and it was recorded by a Raft entry up to index. If the sink does not
// exist, all events qualify.
func PeopleDelivered(t *kernel.Txn, app wire.AppID, slot wire.Slot) (ranges [][2]wire.Offset, index uint64) {
	const sink = peopleevent.SinkName
	shard, id := t.Slots().First, peopleevent.LogID(slot)
	after, end := wire.Offset(0), wire.Offset(math.MaxInt64)
	cursor := loadCursor(t, cursorKey(shard, app, sink))
	if cursor.Moves == 0 {
		return [][2]wire.Offset{{after, end}}, math.MaxUint64
	}
	if cursor.Late > 0 {
		if b := t.Get(append(sinkPrefix(shard, tableRetry, app, sink), id...)); b != nil {
			late, err := decodeLate(id, b)
			t.Fail(err)
			end = late.After
		}
	}
	if cursor.Letters > 0 {
		prefix := kernel.AppendShort(sinkPrefix(shard, tableDeadLetter, app, sink), id)
		t.Scan(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
			letter, err := decodeLetter(LetterID{}, value)
			t.Fail(err)
			ranges, after = append(ranges, [2]wire.Offset{after, min(letter.After, end)}), wire.Offset(kernel.LastNumber(key))
			return true
		})
	}
	return append(ranges, [2]wire.Offset{after, end}), cursor.Upto
}
