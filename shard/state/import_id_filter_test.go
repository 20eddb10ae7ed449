package state

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/wire"
)

// TestMessagesComeOnce: a message that is there is found, whatever apply remembers: with the
// conversation new, forgotten and read again, with many messages, and after a restart.
func TestMessagesComeOnce(t *testing.T) {
	db := openMem(t)
	s := openImports(t, db, Options{Conversations: 1})
	talks := []wire.ConversationID{"tea", "cake", "jam"}
	for _, id := range talks {
		s.must(t, &ImportConversation{ID: id, Preset: PresetBasic, Created: 1, Updated: 1})
	}
	bring := func(id wire.ConversationID, from, upto int) (came [ImportChanged + 1]int) {
		for ; from < upto; from += MaxImported {
			c := &ImportMessages{Conversation: id}
			for i := from; i < min(from+MaxImported, upto); i++ {
				c.Messages = append(c.Messages, ImportedMessage{ID: wire.MessageID(fmt.Sprint("m", i)), Timestamp: 100})
			}
			for _, one := range s.do(t, c).Data {
				came[one]++
			}
		}
		return came
	}
	known := 0
	for _, upto := range []int{300, 900, maxLoadedIDs + 500} {
		for _, id := range talks {
			if came := bring(id, max(known-200, 0), upto); came[ImportAdded] != upto-known || came[ImportThere] != min(known, 200) {
				t.Errorf("%s, %d to %d: %v", id, known, upto, came)
			}
		}
		known = upto
		settle(t, s.State)
		s = openImports(t, db, Options{Conversations: 1})
	}
	if came := bring("tea", 0, known); came[ImportThere] != known {
		t.Errorf("once more: %v", came)
	}
}

// TestGivenIDsFull: with more ids than there is room for, nothing is known any more, and then
// what comes.
func TestGivenIDsFull(t *testing.T) {
	g := importedIDFilter{generation: 1}
	n := uint64(0)
	for ; g.generation == 1; n++ {
		g.add(n * 0x9e3779b97f4a7c15)
		if last := n / 2 * 0x9e3779b97f4a7c15; g.generation == 1 && !g.mayHave(last) {
			t.Fatalf("%d was added", n/2)
		}
	}
	if len(g.parts) != 0 || n < 4_000_000 {
		t.Errorf("it is full after %d", n)
	}
}
