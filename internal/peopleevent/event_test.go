package peopleevent

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/quorate/quorate/golden"
)

func fullEvent() *Event {
	return &Event{UserSignedOut, "ann", "bob", "cat", "tea", 300, "phone", "desk", 2, "r1", "hi", "Ann", "a.png", []byte("{}")}
}

func TestDurableForms(t *testing.T) {
	var all strings.Builder
	for kind := range All.Types() {
		fmt.Fprintln(&all, uint8(kind), kind)
	}
	b := fullEvent().Append(nil)
	golden.Check(t, "forms", fmt.Sprintf("%sevent: %x\nlog: %s\n", all.String(), b, LogID(515)))
	if got, err := Decode(b); err != nil || !reflect.DeepEqual(&got, fullEvent()) {
		t.Errorf("%+v, %v", got, err)
	}
	if got := SlotOf("app", SinkName, LogID(65535)); got != 65535 {
		t.Errorf("the last slot's log is in slot %d", got)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(fullEvent().Append(nil))
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := Decode(b)
		if err != nil {
			return
		}
		if again, err := Decode(e.Append(nil)); err != nil || !reflect.DeepEqual(e, again) || e.Type.String() == "" {
			t.Errorf("%+v decodes to %+v, %v", e, again, err)
		}
	})
}
