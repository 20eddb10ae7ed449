package kernel

import (
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/quorate/quorate/wire"
)

// walkTables calls visit for the rows of the given tables in the given slot ranges, which must be ascending. If visit
// returns false, the rest of that table in that slot is skipped.
//
// In a large store, visiting a slot costs one block read for each level of the store. walkTables therefore reads all
// tables in one pass. Empty slots cost nothing.
func walkTables(db pebble.Reader, ranges []wire.SlotRange, tables []byte, visit func(key, value []byte) (bool, error)) error {
	it, err := db.NewIter(nil)
	if err != nil {
		return err
	}
	tables = slices.Sorted(slices.Values(tables))
	for _, slots := range ranges {
		it.SetBounds(Bounds(slots))
		if err = walkSlots(it, slots.Last, tables, visit); err != nil {
			break
		}
	}
	return errors.Join(err, it.Close())
}

func walkSlots(it *pebble.Iterator, last wire.Slot, tables []byte, visit func(key, value []byte) (bool, error)) error {
	for ok := it.First(); ok; {
		slot := KeySlot(it.Key())
		next, wanted := slices.BinarySearch(tables, KeyTable(it.Key()))
		if wanted {
			value, err := it.ValueAndErr()
			if err == nil {
				wanted, err = visit(it.Key(), value)
			}
			if err != nil {
				return err
			}
			next++
		}
		switch {
		case wanted:
			ok = it.Next()
		case next < len(tables):
			ok = it.SeekGE(AppendTable(nil, slot, tables[next]))
		default:
			ok = slot < last && it.SeekGE(AppendTable(nil, slot+1, tables[0]))
		}
	}
	return it.Error()
}
