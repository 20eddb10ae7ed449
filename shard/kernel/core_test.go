package kernel

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/wire"
)

// TestGatheredIsBounded: a state that nobody reads does not gather for ever.
func TestGatheredIsBounded(t *testing.T) {
	p := newPlay(t, allSlots(), Options{})
	most := 0
	for i := range uint64(5000) {
		p.do(t, Header{Token: Token{N: i + 1}}, &writeNote{Name: fmt.Sprint("n", i), Text: make([]byte, 100)})
		most = max(most, p.txn.buffered.bytes)
	}
	if most > 65<<10 || most < 32<<10 {
		t.Errorf("up to %d bytes were gathered, want about 64 KiB", most)
	}
}

// TestViewWaitsForItsRows: a view that does not show the entry the state is at is
// not used.
func TestViewWaitsForItsRows(t *testing.T) {
	p := newPlay(t, allSlots(), Options{})
	p.do(t, Header{}, &writeNote{Name: "tea"})
	if err := p.Settle(); err != nil {
		t.Fatal(err)
	}
	calls := 0
	p.settle = func() (uint64, error) {
		calls++
		return 2, nil // one entry more than the store has
	}
	if _, err := p.View(); err == nil || calls != 1 {
		t.Errorf("the view answers %v, want an error: its rows are too old", err)
	}
}

// TestNames sees to it that ids that push each other out are told apart.
func TestNames(t *testing.T) {
	n := NewDecoder(nil).names
	for range 3 {
		for i := range 4 * len(n.interned) {
			want := fmt.Sprint("user", i)
			if got := n.Of([]byte(want)); got != want {
				t.Fatalf("%q, want %q", got, want)
			}
		}
	}
	if got := n.Of(make([]byte, wire.MaxIDBytes)); got != string(make([]byte, wire.MaxIDBytes)) {
		t.Errorf("%q", got)
	}
}
