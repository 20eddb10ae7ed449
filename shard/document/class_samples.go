package document

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// maxSamples limits how many documents of one class are sampled. A class is a named collection of documents.
const maxSamples = 1000

// Samples calls f with sample documents from every class that an app has in the shard, until f returns false. For each
// class it takes one document from each slot (hash bucket), up to 1,000 documents per class. Its cost grows with the
// number of slots, and not with the number of documents.
func (q Queries) Samples(app wire.AppID, f func(class string, d *Document) bool) error {
	v, err := q.source.View()
	if err != nil {
		return err
	}
	seen := map[string]int{}
	for from := appPrefix(q.source.Slots().First, app); from != nil; {
		key, value := v.NextInTable(from)
		if key == nil {
			break
		}
		if slotPrefix := appPrefix(kernel.KeySlot(key), app); !bytes.HasPrefix(key, slotPrefix) {
			from = nextAppPrefix(key, slotPrefix, app)
			continue
		}
		s, id, err := kernel.SplitKey(key)
		if err != nil {
			v.Fail(err)
			break
		}
		from = kernel.PrefixEnd(classPrefix(s.Slot, app, s.Root))
		if seen[s.Root]++; seen[s.Root] > maxSamples {
			continue
		}
		d, err := Decode(string(id), value)
		if err != nil {
			v.Fail(err)
			break
		}
		if !f(s.Root, d) {
			break
		}
	}
	return v.Close()
}

// appPrefix returns the key prefix of an app's documents in a slot.
func appPrefix(slot wire.Slot, app wire.AppID) []byte {
	return kernel.AppendShort(kernel.AppendTable(nil, slot, tableDocument), app)
}

// nextAppPrefix takes a key that belongs to another app, and returns the next position at which the given app might
// have documents. The parameter slotPrefix is the given app's prefix in that key's slot. The result is nil after the
// last slot.
func nextAppPrefix(key, slotPrefix []byte, app wire.AppID) []byte {
	switch slot := kernel.KeySlot(key); {
	case bytes.Compare(key, slotPrefix) < 0:
		return slotPrefix
	case slot == wire.Slots-1:
		return nil
	default:
		return appPrefix(slot+1, app)
	}
}
