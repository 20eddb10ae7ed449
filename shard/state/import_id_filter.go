package state

import (
	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// importedIDFilter is a Bloom filter of imported message ids. It has no false negatives for the conversations whose ids
// were loaded into it. The filter lets an import skip the lookup for most new ids. That saving matters for two reasons.
// Nearly all messages are imported only once, so nearly all lookups would find no row. And looking up a missing row
// reads every level of the store's LSM tree. The filter is only in memory, and never changes the result of a command.
type importedIDFilter struct {
	parts      []*kernel.Filter // oldest first; each is twice as large as the previous one
	generation uint64           // starts at 1, and increases with each reset
}

const (
	firstFilterSize = 4 << 10
	maxFilterParts  = 10 // about 4 million ids in 8 MB
	// maxLoadedIDs bounds the ids of one conversation that are loaded into the filter. A conversation that exceeds this
	// limit bypasses the filter.
	maxLoadedIDs = 1000
)

// reset empties the filter. Every conversation must then load its ids again.
func (f *importedIDFilter) reset() { f.parts, f.generation = nil, f.generation+1 }

func (f *importedIDFilter) add(h uint64) {
	switch n := len(f.parts); {
	case n == 0:
		f.parts = append(f.parts, kernel.NewFilter(firstFilterSize))
	case !f.parts[n-1].Full():
	case n < maxFilterParts:
		f.parts = append(f.parts, kernel.NewFilter(firstFilterSize<<n))
	default:
		f.reset()
		return
	}
	f.parts[len(f.parts)-1].Add(h)
}

func (f *importedIDFilter) mayHave(h uint64) bool {
	for _, p := range f.parts {
		if p.MayHave(h) {
			return true
		}
	}
	return false
}

// indexImported writes the row that maps a message's id to its sequence number. The row is needed for ids that this
// cluster did not generate.
func (c *conversation) indexImported(t *txn, m *Message) { c.indexImportedWith(t, m, nil) }

// indexImportedWith also stores the marker of the message's record, unless that is nil.
func (c *conversation) indexImportedWith(t *txn, m *Message, marker *recordMarker) {
	t.KeyBuf = c.scope.Name(t.KeyBuf[:0], tableImported, string(m.ID))
	if c.idFilterGeneration == t.importedIDs.generation {
		t.importedIDs.add(xxhash.Sum64(t.KeyBuf))
	}
	t.ValBuf = appendImported(t.ValBuf[:0], m.Seq, marker)
	t.Put(t.KeyBuf, t.ValBuf)
}

// findImported is findMessage for a message that is being imported. It skips the read if the filter rules the id out.
func (c *conversation) findImported(t *txn, id wire.MessageID) *Message {
	if seq, made := id.Seq(c.id()); (!made || seq > c.head.seq) && c.loadImportedIDs(t) {
		t.KeyBuf = c.scope.Name(t.KeyBuf[:0], tableImported, string(id))
		if !t.importedIDs.mayHave(xxhash.Sum64(t.KeyBuf)) {
			return nil
		}
	}
	return findMessage(t, c.scope, id)
}

// loadImportedIDs reports whether the filter has all imported ids of the conversation. If the ids are not loaded yet,
// it first loads them, unless there are more than maxLoadedIDs.
func (c *conversation) loadImportedIDs(t *txn) bool {
	if c.idFilterGeneration == t.importedIDs.generation || c.tooManyImportedIDs {
		return c.idFilterGeneration == t.importedIDs.generation
	}
	lo := c.scope.Key(nil, tableImported)
	keys := keysOf(t, lo, kernel.PrefixEnd(lo), maxLoadedIDs+1)
	if c.tooManyImportedIDs = len(keys) > maxLoadedIDs; c.tooManyImportedIDs {
		return false
	}
	c.idFilterGeneration = t.importedIDs.generation
	for _, key := range keys {
		t.importedIDs.add(xxhash.Sum64(key))
	}
	return c.idFilterGeneration == t.importedIDs.generation
}
