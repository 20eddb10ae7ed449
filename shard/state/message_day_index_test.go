package state

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/quorate/quorate/wire"
)

func TestDailyMessagesEqualTheSends(t *testing.T) {
	w, rng, sent := newWorld(t, 2), rand.New(rand.NewPCG(1, 1)), map[int64]int64{}
	const groups = 8
	group := func(i int) wire.ConversationID { return wire.ConversationID(fmt.Sprint("group", i)) }
	for i := range groups {
		w.done("ann", &CreateConversation{ID: group(i), Preset: PresetBasic, Members: []wire.UserID{"ann"}})
	}
	for range ActiveDays + 5 {
		w.stamp += dayMillis
		for range rng.IntN(7) {
			w.sayIn(group(rng.IntN(groups)), "ann")
			sent[w.stamp/dayMillis]++
		}
	}
	var got, want [ActiveDays]int64
	for _, s := range w.shards {
		for _, app := range []wire.AppID{"a", worldApp, worldApp + "z"} {
			counts, err := s.Groups.DailyMessages(t.Context(), app, w.stamp)
			w.check(err)
			for age, n := range counts {
				got[age] += n
				want[age] = sent[w.stamp/dayMillis-int64(age)]
			}
		}
	}
	if got != want {
		t.Errorf("the counts are %v, want %v", got, want)
	}
}
