package kernel

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/quorate/quorate/wire"
)

// rowRef refers to a row of an [overlay]. Its upper 32 bits hold the row's slot and table. Its lower 32 bits hold the
// row's position in write order.
type rowRef uint64

func (p rowRef) row() int        { return int(uint32(p)) }
func (p rowRef) slot() wire.Slot { return wire.Slot(p >> 40) }

// inOrder yields the last write to each key, in key order.
//
// Rows are first sorted by slot and table, which needs no key comparisons. That sort is stable, so the rows of one
// table stay in write order. They are nearly always written in key order, which leaves little work for the sort by key.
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

// fewRows is the size below which a comparison sort is faster than a radix sort.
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

// sortByKey sorts the rows of one slot and table by key. Rows with equal keys stay in write order. It reports whether
// any key is repeated. The comparison function sees every repeated key, because equal keys end up adjacent, and a sort
// must compare every pair that ends up adjacent.
func (o *overlay) sortByKey(rows []rowRef) (repeated bool) {
	slices.SortFunc(rows, func(a, b rowRef) int {
		if order := bytes.Compare(o.at(a.row()).key, o.at(b.row()).key); order != 0 {
			return order
		}
		repeated = true
		return cmp.Compare(a, b)
	})
	return repeated
}
