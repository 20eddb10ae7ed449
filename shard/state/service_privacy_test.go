package state

import (
	"fmt"
	"reflect"
	"testing"

	"github.com/quorate/quorate/golden"
)

func TestOfficialEntryBetweenNodes(t *testing.T) {
	entry := &Entry{Kind: EntryPolicy, Offset: 7, Actor: "max", official: true}
	encoded := EncodeLogEntry(nil, "shop", entry)
	got, err := DecodeLogEntry(encoded, "shop")
	if err != nil || !reflect.DeepEqual(got, entry) {
		t.Fatalf("%+v decodes to %+v, %v", entry, got, err)
	}
	if shown := got.For("ann", &Policy{}); !got.IsSelective() || shown.Actor != "" {
		t.Errorf("a subscriber is sent %+v", shown)
	}
	golden.Check(t, "official_entry", fmt.Sprintf("%x\n", encoded))
}
