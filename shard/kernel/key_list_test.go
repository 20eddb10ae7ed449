package kernel

import (
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"
)

// TestListedTable writes a row behind the core's back. It is found only once the table has outgrown its list.
func TestListedTable(t *testing.T) {
	p := newPlay(t, allSlots(), memoryOptions(1<<20))
	row := func(n uint64) []byte { return ScopeOf(playApp, strings.Repeat("x", 200)).Number(nil, tableRecent, n) }
	first := func() uint64 {
		v, err := p.View()
		if err != nil {
			t.Fatal(err)
		}
		key, _ := v.NextInTable(AppendTable(nil, 0, tableRecent))
		n := LastNumber(key)
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		return n
	}
	p.commitRows(t, func(txn *Txn) { txn.Put(row(2), []byte{1}) })
	if err := p.db.Set(row(1), []byte{1}, pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	if n := first(); n != 2 {
		t.Errorf("the first listed row is %d", n)
	}
	p.commitRows(t, func(txn *Txn) {
		for n := range uint64(maxListBytes / 200) {
			txn.Put(row(3+n), []byte{1})
		}
	})
	for range 2 {
		if n := first(); n != 1 || p.Reload() != nil {
			t.Errorf("the first stored row is %d", n)
		}
	}
}
