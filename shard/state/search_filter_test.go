package state

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// filterFor returns the command that stores a filter for a block as it is now.
func (w *world) filterFor(id wire.ConversationID, first wire.Seq) *StoreSearchFilters {
	v, err := w.ofConversation(id).View()
	w.check(err)
	digest := digestOf(v, conversationScope(worldApp, id), SearchBlockOf(first))
	w.check(v.Close())
	return &StoreSearchFilters{Conversation: id, Filters: []SearchFilter{{First: first, Digest: digest, Data: []byte{7}}}}
}

func (s *rowScenario) writeSearchFilter() {
	if s.level < LevelOf(kindStoreSearchFilters) {
		return
	}
	for range SearchBlockMessages {
		s.done("ann", &SendMessage{Conversation: "old", Body: []byte("hello")})
	}
	s.done("", s.filterFor("old", 1))
}

func TestSearchFilterFollowsItsMessages(t *testing.T) {
	for name, c := range map[string]struct {
		change func(w *timedWorld, id wire.MessageID)
		stays  bool
	}{
		"reaction": {func(w *timedWorld, id wire.MessageID) {
			w.done("ann", &React{Conversation: "tea", ID: id, Emoji: "+1"})
		}, true},
		"edit": {func(w *timedWorld, id wire.MessageID) {
			w.done(forgotten, &EditMessage{Conversation: "tea", ID: id, Body: []byte("b")})
		}, false},
		"recall":   {func(w *timedWorld, id wire.MessageID) { w.done(forgotten, &RecallMessage{Conversation: "tea", ID: id}) }, false},
		"deletion": {func(w *timedWorld, id wire.MessageID) { w.done("", &DeleteMessage{Conversation: "tea", ID: id}) }, false},
		"lifetime": {func(w *timedWorld, _ wire.MessageID) { w.wait(1000) }, false},
		"erasure":  {func(w *timedWorld, _ wire.MessageID) { w.eraseUser() }, false},
		"trim":     {func(w *timedWorld, _ wire.MessageID) { w.done("", &Trim{Conversation: "tea", Upto: 1}) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newTimedWorld(t)
			w.level = kernel.MaxLevel
			id := w.done(forgotten, teaSend("a", Carried{Traits: TraitDisappearing, Lifetime: 1000})).MessageID
			for range SearchBlockMessages - 1 {
				w.want("0", w.done("", w.filterFor("tea", 1)).Count) // the block is not full
				w.done("ann", &SendMessage{Conversation: "tea", Body: []byte("a")})
			}
			store := w.filterFor("tea", 1)
			w.refuses(kernel.Forbidden, "ann", store)
			w.want("0 0 1", w.done("", w.filterFor("tea", 0)).Count, w.done("", w.filterFor("tea", 2)).Count, w.done("", store).Count)
			c.change(w, id)
			w.want(fmt.Sprint(c.stays, " 0"), w.rowsIn(tableSearchFilter) == 1, w.done("", store).Count)
		})
	}
}

func TestSweepBudgetBoundsATrim(t *testing.T) {
	const messages = 200
	w := newTimedWorld(t)
	w.level = kernel.MaxLevel
	w.done("", &Retain{Conversation: "tea", Millis: 1000})
	for range messages {
		w.done("ann", &SendMessage{Conversation: "tea", Body: []byte(strings.Repeat("x", 5000))})
	}
	w.stamp += 1000
	for left := messages; left > 0; w.stamp++ {
		due, _, err := w.shards[0].DueCleanups(w.stamp, 10)
		w.check(err)
		w.done("", &kernel.Sweep{Timers: due, Budget: time.Millisecond})
		trimmed := left - w.rowsIn(tableMessage)
		if left -= trimmed; trimmed == 0 || trimmed > 50 {
			t.Fatalf("a sweep trims %d messages of 5 kB, and leaves %d", trimmed, left)
		}
	}
}

func TestPacedListingWaitsForEachSeek(t *testing.T) {
	w, seeks := newTimedWorld(t), 0
	visit := func(wire.ConversationID, int64) bool { return true }
	for i := range 10 {
		w.done("ann", &CreateConversation{ID: wire.ConversationID(fmt.Sprint("c", i)), Preset: PresetBasic})
	}
	err := w.shards[0].Paced(func() error {
		if seeks++; seeks > 10 {
			return kernel.ErrNotHere
		}
		return nil
	}).EachRetention(worldApp, "", visit)
	w.want(kernel.ErrNotHere.Error(), err)
}
