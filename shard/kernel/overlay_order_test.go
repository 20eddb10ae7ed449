package kernel

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/quorate/quorate/wire"
)

// TestRowsInOrder writes keys again and again, with reads in between that hash some of them.
func TestRowsInOrder(t *testing.T) {
	o, rng := newOverlay(), rand.New(rand.NewPCG(1, 2))
	for _, writes := range []int{1, fewRows - 1, 5000, fewRows, 1000} {
		last := map[string]string{}
		for i := range writes {
			key := append(AppendTable(nil, wire.Slot(rng.IntN(9)*8191), byte(rng.IntN(3))), byte(rng.IntN(20)))
			value := []byte{byte(i), byte(i >> 8)}
			o.put(key, value)
			last[string(key)] = string(key) + string(value)
			if i == writes/2 {
				o.find(key)
			}
		}
		var got []string
		for r := range o.inOrder {
			got = append(got, string(r.key)+string(r.value))
		}
		if want := slices.Sorted(maps.Values(last)); !slices.Equal(got, want) {
			t.Errorf("of %d writes: %x, want %x", writes, got, want)
		}
		o.clear()
	}
}

func TestEmptyValueIsNoDeletion(t *testing.T) {
	o, key := newOverlay(), AppendTable(nil, 1, tableNote)
	if o.put(key, nil); o.find(key).value == nil {
		t.Error("the first row of a batch is deleted")
	}
}
