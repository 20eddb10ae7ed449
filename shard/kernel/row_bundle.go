package kernel

import (
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// Bundle is a row that several commands of one entry add to, and that is written once. A row
// costs the store far more than its bytes do.
//
// Until it is written no read finds it. So only a [Bundler] may open one, and all bundles of
// a slot are written before another kind of command comes to it, and when the entry ends.
//
// The sends of one entry thus write one row of unread exceptions for each sender, and one row of
// responses for every 16 command numbers of a client. Bundled responses are stored at the ring position
// of the last of them, so none is overwritten while it can still be retried.
type Bundle struct{ Key, Value []byte }

// Open tells whether the row is not written yet, and may be added to.
func (b *Bundle) Open() bool { return b.Key != nil }

// Bundler is a command that reads no row of an open [Bundle].
type Bundler interface{ Bundles() }

// bundles is what a transaction knows of them.
type bundles struct {
	inEntry   bool // the entry's version has them
	inCommand bool // and the command is a Bundler
	opened    []*Bundle
	free      []Bundle // the memory of those that were written
}

// OpenBundle puts a copy of a row into a bundle, after it has written the row that was there.
// Where the command may not bundle, the new row is written too, and the bundle stays closed.
func (t *Txn) OpenBundle(b *Bundle, key, value []byte) {
	t.WriteBundle(b)
	if !t.bundles.inCommand {
		t.Put(key, value)
		return
	}
	if last := len(t.bundles.free) - 1; last >= 0 {
		*b, t.bundles.free = t.bundles.free[last], t.bundles.free[:last]
	}
	b.Key, b.Value = append(b.Key[:0], key...), append(b.Value[:0], value...)
	t.bundles.opened = append(t.bundles.opened, b)
}

// WriteBundle writes a bundle if it is open.
func (t *Txn) WriteBundle(b *Bundle) {
	if b.Open() {
		t.Put(b.Key, b.Value)
		t.bundles.free, *b = append(t.bundles.free, *b), Bundle{}
	}
}

// bundleFor readies the bundles for a command to a slot, or to several.
func (t *Txn) bundleFor(c Command, slot wire.Slot, several bool) {
	_, bundler := c.(Bundler)
	t.bundles.inCommand = t.bundles.inEntry && bundler
	switch {
	case bundler, mutant.On(mutant.UnseenBundle): // a planted bug, see package mutant
	case several:
		t.writeBundles()
	default:
		t.WriteBundlesOf(slot)
	}
}

// WriteBundlesOf writes those of a slot. A command calls it before it reads in another slot than its subject's.
func (t *Txn) WriteBundlesOf(slot wire.Slot) {
	for _, b := range t.bundles.opened {
		if b.Open() && KeySlot(b.Key) == slot {
			t.WriteBundle(b)
		}
	}
}

// writeBundles writes all that are open.
func (t *Txn) writeBundles() {
	for _, b := range t.bundles.opened {
		t.WriteBundle(b)
	}
	t.dropBundles()
}

func (t *Txn) dropBundles() {
	clear(t.bundles.opened)
	t.bundles.opened, t.bundles.inCommand = t.bundles.opened[:0], false
}
