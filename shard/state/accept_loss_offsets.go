package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// A shard can go on without entries that were acknowledged: when an operator has
// accepted their loss. Somebody may have read them, and comes back with a position
// behind them. If new entries got the same offsets, he would pass over them in
// silence. So all logs of the shard skip more offsets than can be lost, and whoever has
// a position among those is told to start over; who was behind the loss just reads on.
//
// A LeanMessage session cannot be told to start over, and continues after the gap. Each log's head
// records the gap, so it travels into snapshots and to other shards. An epoch beside every offset would
// also work, but old clients and apps that have stored an offset would not have one.

// lostOffsets is how many offsets a log skips after an accepted loss: more than a log
// grows by while a replica is away.
const lostOffsets = 1 << 32

// SkipOffsets has all logs under some slots go on behind offsets that nobody gets any
// more, those that do not exist yet, too.
type SkipOffsets struct {
	Slots wire.SlotRange
	By    wire.Offset // how many
}

// skippedAtOnce is how many slots one entry is about, so that large shards do not change
// all their heads in one batch.
const skippedAtOnce = 256

// AfterLoss returns the entries that a shard must apply before all others when it goes on
// without what only lost replicas had.
func AfterLoss(slots wire.SlotRange) [][]byte {
	var entries [][]byte
	for first := int(slots.First); first <= int(slots.Last); first += skippedAtOnce {
		last := min(first+skippedAtOnce-1, int(slots.Last))
		c := &SkipOffsets{Slots: wire.SlotRange{First: wire.Slot(first), Last: wire.Slot(last)}, By: lostOffsets}
		// The time is that of the entry before.
		entries = append(entries, kernel.AppendEntry(nil, 0, [][]byte{kernel.EncodeCommand(nil, kernel.Header{}, c)}))
	}
	return entries
}

func (*SkipOffsets) Kind() kernel.Kind { return kindSkipOffsets }

func (c *SkipOffsets) Subject() kernel.Subject {
	return kernel.Subject{Slots: true, Slot: c.Slots.First}
}

func (c *SkipOffsets) Append(b []byte) []byte {
	b = bin.AppendUvarint(b, uint64(c.Slots.First))
	b = bin.AppendUvarint(b, uint64(c.Slots.Last))
	return bin.AppendUvarint(b, uint64(c.By))
}

func (c *SkipOffsets) Decode(in *bin.Reader) {
	c.Slots.First, c.Slots.Last = kernel.ReadSlot(in), kernel.ReadSlot(in)
	c.By = wire.Offset(in.Uvarint())
}

func (c *SkipOffsets) apply(t *txn, _ *kernel.Header) kernel.Result {
	switch {
	case c.Slots.Last < c.Slots.First:
		return kernel.Refuse(kernel.Invalid, "the slots are in the wrong order")
	case !t.Owns(c.Slots.Last):
		return kernel.Refuse(kernel.Moved, "a slot is another shard's")
	}
	filled := t.Filled(c.Slots) // most have nothing, and looking into each takes long
	for slot := int(c.Slots.First); slot <= int(c.Slots.Last); slot++ {
		if len(filled) > 0 && filled[0] == wire.Slot(slot) {
			filled = filled[1:]
			t.skipOffsets(wire.Slot(slot), c.By)
			continue
		}
		t.Put(kernel.AppendTable(nil, wire.Slot(slot), tableBegin), appendBegin(nil, c.By))
	}
	return kernel.Result{}
}

// skipOffsets has the logs under one slot skip offsets.
func (t *txn) skipOffsets(slot wire.Slot, by wire.Offset) {
	t.Put(kernel.AppendTable(nil, slot, tableBegin), appendBegin(nil, beginOf(t, slot)+by))
	for _, row := range t.rowsUnder(slot, tableHead) {
		if c := t.conversations.Get(row.key); c != nil {
			c.head.skip(by)
			c.Write(t.Txn) // at once, as below: the chain knows the order of writes
			t.markAfterLoss(row.key, &c.head)
			continue
		}
		h, err := decodeHead(row.value) // not into the cache: there may be very many
		if err != nil {
			t.Fail(err)
			return
		}
		h.skip(by)
		t.Put(row.key, appendHead(nil, &h))
		t.markAfterLoss(row.key, &h)
	}
	for _, row := range t.rowsUnder(slot, tableUser) {
		h, err := decodeUserHead(row.value)
		if err != nil {
			t.Fail(err)
			return
		}
		h.skip(by)
		t.Put(row.key, h.encode(nil))
	}
}

type row struct{ key, value []byte }

// rowsUnder returns what a table has under a slot.
func (t *txn) rowsUnder(slot wire.Slot, table byte) (rows []row) {
	lo := kernel.AppendTable(nil, slot, table)
	t.Scan(lo, kernel.PrefixEnd(lo), func(key, value []byte) bool {
		rows = append(rows, row{bytes.Clone(key), bytes.Clone(value)})
		return true
	})
	return rows
}

// beginOf returns the offset behind which new logs begin under a slot.
func beginOf(r kernel.Reader, slot wire.Slot) wire.Offset {
	var k keyBuffer
	b := getRow(r, kernel.AppendTable(k[:0], slot, tableBegin))
	if b == nil {
		return 0
	}
	begin, err := decodeBegin(b)
	if err != nil {
		r.Fail(err)
	}
	return begin
}

// appendBegin appends the row of a slot whose new logs begin behind an offset:
// | version, 1 | offset |.
func appendBegin(b []byte, o wire.Offset) []byte { return bin.AppendUvarint(append(b, 1), uint64(o)) }

func decodeBegin(b []byte) (wire.Offset, error) {
	in := kernel.OpenRow(b)
	begin := wire.Offset(in.Uvarint())
	return begin, kernel.CloseRow(in, "begin of new logs")
}

// skipped is offsets that no entry of a log has: those in (after, upto].
type skipped struct{ after, upto wire.Offset }

// gaps is what a log has skipped since its floor, in order. Its methods take offsets that
// are somebody's position by right: 0, an entry's, or the last one skipped.
type gaps []skipped

// skip makes the log go on behind the next offsets.
func (g *gaps) skip(last *wire.Offset, by wire.Offset) {
	if by == 0 {
		return
	}
	*g = append(*g, skipped{*last, *last + by})
	*last += by
}

// behind returns where to go on from a position: there or, of who has read what is lost,
// behind the gap.
func (g gaps) behind(at wire.Offset) wire.Offset {
	for _, s := range g {
		if s.after < at && at < s.upto {
			return s.upto
		}
	}
	return at
}

// entries returns how many entries the log has in (after, upto].
func (g gaps) entries(after, upto wire.Offset) wire.Offset {
	n := upto - after
	for _, s := range g {
		if s.after >= after && s.upto <= upto {
			n -= s.upto - s.after
		}
	}
	return n
}

// ahead returns the position that is so many entries ahead, if the log has them, and
// behind the gap that may follow.
func (g gaps) ahead(after, entries wire.Offset) wire.Offset {
	upto := after + entries
	for _, s := range g {
		if s.after >= after && s.after <= upto {
			upto += s.upto - s.after
		}
	}
	return upto
}

// next returns the offset of the first entry after a position.
func (g gaps) next(after wire.Offset) wire.Offset {
	for _, s := range g {
		if s.after == after {
			after = s.upto
		}
	}
	return after + 1
}

// since returns the gaps that are not below a floor.
func (g gaps) since(floor wire.Offset) gaps {
	for len(g) > 0 && g[0].upto <= floor {
		g = g[1:]
	}
	return g
}

// maxGaps is more losses than anybody accepts.
const maxGaps = 1 << 16

// appendGaps appends | count | after | how many | after | how many | ...
func appendGaps(b []byte, g gaps) []byte {
	b = bin.AppendUvarint(b, uint64(len(g)))
	for _, s := range g {
		b = bin.AppendUvarint(bin.AppendUvarint(b, uint64(s.after)), uint64(s.upto-s.after))
	}
	return b
}

func readGaps(in *bin.Reader) gaps {
	n := in.Count(maxGaps)
	if n == 0 {
		return nil // nobody writes that, and it means the same
	}
	g := make(gaps, n)
	for i := range g {
		g[i].after = wire.Offset(in.Uvarint())
		g[i].upto = g[i].after + wire.Offset(in.Uvarint())
	}
	return g
}
