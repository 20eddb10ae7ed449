package kernel

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/quorate/quorate/wire"
)

// placed is a row's slot and table, and in the lower half its number.
type placed uint64

func (p placed) row() int        { return int(uint32(p)) }
func (p placed) slot() wire.Slot { return wire.Slot(p >> 40) }

// inOrder yields the last row of each key, in the order of the keys.
//
// Rows are sorted by slot and table first, which compares no keys and leaves those of one table as
// they were written: that is nearly always their order.
func (o *overlay) inOrder(yield func(*overlayRow) bool) {
	o.sortByTable()
	for rest := o.sorted; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n]>>32 == rest[0]>>32 {
			n++
		}
		repeated := o.sortByKey(rest[:n])
		for i, p := range rest[:n] {
			r := o.at(p.row())
			replaced := repeated && i+1 < n && bytes.Equal(r.key, o.at(rest[i+1].row()).key)
			if r.key != nil && !replaced && !yield(r) {
				return
			}
		}
		rest = rest[n:]
	}
}

// fewRows are sorted faster by comparing than by counting.
const fewRows = 64

// sortByTable is a radix sort over the three bytes of slot and table.
func (o *overlay) sortByTable() {
	if len(o.sorted) < fewRows {
		slices.Sort(o.sorted)
		return
	}
	o.spare = slices.Grow(o.spare[:0], len(o.sorted))[:len(o.sorted)]
	for shift := 32; shift < 56; shift += 8 {
		var next [256]int
		for _, p := range o.sorted {
			next[byte(p>>shift)]++
		}
		sum := 0
		for i, n := range &next {
			next[i], sum = sum, sum+n
		}
		for _, p := range o.sorted {
			o.spare[next[byte(p>>shift)]] = p
			next[byte(p>>shift)]++
		}
		o.sorted, o.spare = o.spare, o.sorted
	}
}

// sortByKey sorts the rows of one slot and table, and those of one key as they were written. It
// tells whether there are such: a sort compares all that end up side by side.
func (o *overlay) sortByKey(rows []placed) (repeated bool) {
	slices.SortFunc(rows, func(a, b placed) int {
		if order := bytes.Compare(o.at(a.row()).key, o.at(b.row()).key); order != 0 {
			return order
		}
		repeated = true
		return cmp.Compare(a, b)
	})
	return repeated
}
