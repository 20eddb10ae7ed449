package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// ErasedSlots returns those of the slots in which the app has ever erased a user. The shard must own all the slots.
func (s *Listings) ErasedSlots(app wire.AppID, slots wire.SlotRange) (found []wire.Slot, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	eachErased(v, app, slots, func(slot wire.Slot, _ []byte) {
		if len(found) == 0 || found[len(found)-1] != slot {
			found = append(found, slot)
		}
	})
	return found, v.Close()
}

// eachErased visits the slot and the hash in each [erasedHeadKey] of an app. It seeks in every slot that has users.
func eachErased(v *kernel.View, app wire.AppID, slots wire.SlotRange, visit func(slot wire.Slot, hash []byte)) {
	prefixIn := func(slot wire.Slot) []byte {
		key := erasedHeadKey(kernel.Scope{Slot: slot, App: app})
		return key[:bytes.LastIndex(key, []byte(Erased))+len(Erased)]
	}
	for at := prefixIn(slots.First); at != nil; {
		key, _ := v.NextInTable(at)
		if key == nil || kernel.KeySlot(key) > slots.Last {
			return
		}
		switch slot, prefix := kernel.KeySlot(key), prefixIn(kernel.KeySlot(key)); {
		case bytes.HasPrefix(key, prefix):
			visit(slot, key[len(prefix):])
			at = append(bytes.Clone(key), 0)
		case bytes.Compare(key, prefix) < 0:
			at = prefix
		case slot < slots.Last:
			at = prefixIn(slot + 1)
		default:
			at = nil
		}
	}
}
