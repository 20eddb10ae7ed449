package kernel

import (
	"errors"
	"math/bits"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
)

// classProperty names a Pebble block property. For each sstable block, the property lists the classes of the rows that
// the block contains, with one byte for each class. A row's class is its table or, for a timer, its timer kind.
//
// Keys begin with their slot, so the few rows of a rarely used table might be anywhere in a shard. The property lets a
// shard find those rows without a seek in every slot. Older releases ignore the property.
const classProperty = "quorate.classes.1"

// firstTimerClass is higher than every table's byte. The class of a timer is firstTimerClass plus its kind.
const firstTimerClass = 0x80

// classOf returns a key's class: its timer kind for a timer, and otherwise its table. Keys that belong to no table get
// the class TableRecord.
func classOf(key []byte) byte {
	switch {
	case len(key) < 3 || KeyTable(key) >= firstTimerClass:
		return TableRecord
	case KeyTable(key) == tableTimer && len(key) > timerKindAt:
		return firstTimerClass | key[timerKindAt]
	default:
		return KeyTable(key)
	}
}

// classSet is a set of classes. As a filter, it selects the blocks that contain a row of one of those classes.
//
// The block property (classProperty) ignores tombstones, because the upper levels of the store are full of tombstones
// of short-lived rows. A filtered iterator might therefore skip the block with a row's tombstone. It returns every live
// row of the classes, and possibly deleted rows too.
type classSet [4]uint64

func (s *classSet) add(class byte)      { s[class/64] |= 1 << (class % 64) }
func (s *classSet) remove(class byte)   { s[class/64] &^= 1 << (class % 64) }
func (s *classSet) has(class byte) bool { return s[class/64]&(1<<(class%64)) != 0 }

func (s *classSet) addAll(other *classSet) {
	for i := range s {
		s[i] |= other[i]
	}
}

func (s *classSet) append(b []byte) []byte {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			b = append(b, byte(64*i+bits.TrailingZeros64(word)))
		}
	}
	return b
}

// Name implements [pebble.BlockPropertyFilter].
func (*classSet) Name() string { return classProperty }

// Intersects implements [pebble.BlockPropertyFilter].
func (s *classSet) Intersects(property []byte) (bool, error) {
	return slices.ContainsFunc(property, s.has), nil
}

// SyntheticSuffixIntersects implements [pebble.BlockPropertyFilter].
func (s *classSet) SyntheticSuffixIntersects(property, _ []byte) (bool, error) {
	return s.Intersects(property)
}

// BlockProperties returns the collectors that a store needs for large shards to open quickly.
func BlockProperties() []func() pebble.BlockPropertyCollector {
	return []func() pebble.BlockPropertyCollector{func() pebble.BlockPropertyCollector { return new(classCollector) }}
}

// classCollector implements [pebble.BlockPropertyCollector].
type classCollector struct{ block, index, table classSet }

func (*classCollector) Name() string { return classProperty }

func (c *classCollector) AddPointKey(key pebble.InternalKey, _ []byte) error {
	if kind := key.Kind(); kind != pebble.InternalKeyKindDelete {
		c.block.add(classOf(key.UserKey))
	}
	return nil
}

func (*classCollector) AddRangeKeys(sstable.Span) error { return nil }

func (*classCollector) SupportsSuffixReplacement() bool { return false }

func (*classCollector) AddCollectedWithSuffixReplacement(_, _, _ []byte) error {
	return errors.ErrUnsupported
}

func (c *classCollector) FinishDataBlock(b []byte) ([]byte, error) {
	c.table.addAll(&c.block)
	return c.block.append(b), nil
}

func (c *classCollector) AddPrevDataBlockToIndexBlock() {
	c.index.addAll(&c.block)
	c.block = classSet{}
}

func (c *classCollector) FinishIndexBlock(b []byte) ([]byte, error) {
	b = c.index.append(b)
	c.index = classSet{}
	return b, nil
}

func (c *classCollector) FinishTable(b []byte) ([]byte, error) { return c.table.append(b), nil }

// classifiedBytes returns two total sizes for the sstables in a key range: that of the sstables with classProperty, and
// that of the sstables without it.
func classifiedBytes(db *pebble.DB, start, end []byte) (with, without uint64, _ error) {
	levels, err := db.SSTables(pebble.WithProperties(), pebble.WithKeyRangeFilter(start, end))
	for _, table := range slices.Concat(levels...) {
		if _, ok := table.Properties.UserProperties[classProperty]; ok {
			with += table.Size
		} else if !table.Virtual { // Pebble does not report the properties of virtual sstables, which are rare
			without += table.Size
		}
	}
	return with, without, err
}
