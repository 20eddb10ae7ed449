package outlet

import (
	"math"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// PeopleTypes returns the types of events about people that the shard records for an app.
func PeopleTypes(t *kernel.Txn, app wire.AppID) peopleevent.Set {
	return loadPlace(t, placeKey(t.Slots().First, app, peopleevent.SinkName)).Types
}

// PeopleDelivered says which events of a slot's log are not needed any more: those that lie in one of the
// ranges (after, upto], and that a Raft entry up to index has recorded. Without the sink that is all of them.
func PeopleDelivered(t *kernel.Txn, app wire.AppID, slot wire.Slot) (ranges [][2]wire.Offset, index uint64) {
	const sink = peopleevent.SinkName
	shard, id := t.Slots().First, peopleevent.LogID(slot)
	after, end := wire.Offset(0), wire.Offset(math.MaxInt64)
	place := loadPlace(t, placeKey(shard, app, sink))
	if place.Moves == 0 {
		return [][2]wire.Offset{{after, end}}, math.MaxUint64
	}
	if place.Late > 0 {
		if b := t.Get(append(of(shard, tableLate, app, sink), id...)); b != nil {
			late, err := decodeLate(id, b)
			t.Fail(err)
			end = late.After
		}
	}
	if place.Letters > 0 {
		prefix := kernel.AppendShort(of(shard, tableLetter, app, sink), id)
		t.Scan(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
			letter, err := decodeLetter(LetterID{}, value)
			t.Fail(err)
			ranges, after = append(ranges, [2]wire.Offset{after, min(letter.After, end)}), wire.Offset(kernel.LastNumber(key))
			return true
		})
	}
	return append(ranges, [2]wire.Offset{after, end}), place.Upto
}
