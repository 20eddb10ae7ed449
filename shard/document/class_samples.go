package document

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// mostSamples is how many documents of a class are looked at.
const mostSamples = 1000

// Samples calls f with documents of each class that an app has in the shard, one from each slot and
// a thousand at most, until it returns false. It comes by every class, and takes time for slots
// and not for documents.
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
		if own := appPrefix(kernel.KeySlot(key), app); !bytes.HasPrefix(key, own) {
			from = behind(key, own, app)
			continue
		}
		s, id, err := kernel.SplitKey(key)
		if err != nil {
			v.Fail(err)
			break
		}
		from = kernel.PrefixEnd(classPrefix(s.Slot, app, s.Root))
		if seen[s.Root]++; seen[s.Root] > mostSamples {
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

// appPrefix begins the keys of an app's documents in a slot.
func appPrefix(slot wire.Slot, app wire.AppID) []byte {
	return kernel.AppendShort(kernel.AppendTable(nil, slot, tableDocument), app)
}

// behind returns where an app's documents may go on behind a row that is none of them; nil: nowhere.
// Own is their prefix in its slot.
func behind(key, own []byte, app wire.AppID) []byte {
	switch slot := kernel.KeySlot(key); {
	case bytes.Compare(key, own) < 0:
		return own
	case slot == wire.Slots-1:
		return nil
	default:
		return appPrefix(slot+1, app)
	}
}
