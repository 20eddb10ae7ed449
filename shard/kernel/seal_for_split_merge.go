package kernel

import (
	"cmp"
	"encoding/binary"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Seal ends a shard: no row changes after it, and every command is refused with [Sealed]. So all
// replicas that have applied it hold the same rows, from which other shards can begin.
type Seal struct {
	Slots wire.SlotRange // all of the shard's
}

func (*Seal) Kind() Kind { return KindSeal }

func (c *Seal) Subject() Subject { return Subject{Slots: true, Slot: c.Slots.First} }

func (c *Seal) Append(b []byte) []byte {
	return bin.AppendUvarint(bin.AppendUvarint(b, uint64(c.Slots.First)), uint64(c.Slots.Last))
}

func (c *Seal) Decode(in *bin.Reader) { c.Slots.First, c.Slots.Last = ReadSlot(in), ReadSlot(in) }

func (c *Seal) apply(t *Txn) Result {
	if c.Slots != t.rng {
		return Refuse(Moved, "the slots are not this shard's")
	}
	t.core.record.Sealed = cmp.Or(t.core.record.Sealed, t.Index)
	return Result{}
}

// HeirTerm is the term of the entry at which an heir begins.
const HeirTerm = 1

// Heir returns the record of a shard that begins with the rows of sealed ones, as if from a
// snapshot. Its indexes and its time go on above theirs, and a fork of theirs stays one.
func Heir(configuration []byte, parents ...Record) Record {
	r := Record{Term: HeirTerm, Configuration: configuration, Jumps: inheritJumps(parents), Backfill: inheritBackfill(parents)}
	var chains []byte
	for i := range parents {
		p := &parents[i]
		r.Applied, r.Stamp = max(r.Applied, p.Sealed+1), max(r.Stamp, p.Stamp)
		chains = binary.BigEndian.AppendUint64(chains, p.Chain)
	}
	r.ConfigurationIndex, r.Chain = r.Applied, xxhash.Sum64(chains)
	return r
}
