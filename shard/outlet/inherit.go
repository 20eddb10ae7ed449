package outlet

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Bounds is the range of keys with all that a shard knows of outlets.
func Bounds(slots wire.SlotRange) (start, end []byte) {
	return kernel.AppendTable(nil, slots.First, tablePlace), kernel.AppendTable(nil, slots.First, tableLetter+1)
}

// Parent is a sealed shard.
type Parent struct {
	Slots wire.SlotRange
	Rows  kernel.Reader
}

// Inherit makes the rows of a shard that has some or all slots of its parents: their places, and
// what is late or given up in these slots. Errors are the readers'.
func Inherit(heir wire.SlotRange, parents []Parent, put func(key, value []byte)) {
	places := map[string]*Place{}
	for _, parent := range parents {
		start, end := Bounds(parent.Slots)
		parent.Rows.Scan(start, end, func(key, value []byte) bool { // places come first
			moved := append(kernel.AppendTable(nil, heir.First, kernel.KeyTable(key)), key[3:]...)
			if kernel.KeyTable(key) == tablePlace {
				p, err := decodePlace(value)
				parent.Rows.Fail(err)
				places[string(moved)] = places[string(moved)].with(&p, parent.Slots, heir)
				return true
			}
			scope, id, err := kernel.SplitKey(key) // its root is the outlet
			parent.Rows.Fail(err)
			if p := places[string(placeKey(heir.First, scope.App, scope.Root))]; p != nil && p.counts(kernel.KeyTable(key), scope, id, heir) {
				put(moved, value)
			}
			return true
		})
	}
	for _, key := range slices.Sorted(maps.Keys(places)) {
		p := places[key]
		// A parent that did not know the outlet yet is as far as its neighbour.
		p.Parts[0].Slots.First, p.Parts[len(p.Parts)-1].Slots.Last = heir.First, heir.Last
		put([]byte(key), p.encode())
	}
}

// with returns the place of an heir, which may have none yet, with that of one more parent.
func (p *Place) with(parent *Place, slots, heir wire.SlotRange) *Place {
	if p == nil {
		p = &Place{Upto: parent.Upto, Time: parent.Time}
	}
	p.Upto, p.Time = min(p.Upto, parent.Upto), min(p.Time, parent.Time)
	p.Moves = max(p.Moves, parent.Moves+1) // so that a parent's teller moves nothing any more
	p.Types |= parent.Types
	p.Edge = append(p.Edge, parent.Edge[:min(len(parent.Edge), MaxEdge-len(p.Edge))]...)
	for _, part := range parent.Told(slots) {
		if part.Slots.First <= heir.Last && part.Slots.Last >= heir.First {
			p.Parts = append(p.Parts, part)
		}
	}
	return p
}

// counts counts a late conversation or a letter, if it is in the slots.
func (p *Place) counts(table byte, sink kernel.Scope, id []byte, slots wire.SlotRange) bool {
	count := &p.Late
	if table == tableLetter {
		count, id = &p.Letters, id[1:len(id)-8]
	}
	if !slots.Contains(peopleevent.SlotOf(sink.App, sink.Root, wire.ConversationID(id))) {
		return false
	}
	*count++
	return true
}
