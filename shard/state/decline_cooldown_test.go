package state

import (
	"testing"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

func TestCooldownLastsOneDay(t *testing.T) {
	w := newWorld(t, 2)
	w.level = cooldownLevel
	w.publicGroup("ann")
	w.done("eve", &CreateConversation{ID: "club", Preset: PresetBasic})
	requests := []kernel.Command{
		&InviteUsers{Conversation: "club", Users: []wire.UserID{"ann"}, Millis: 60_000},
		&Relate{User: "eve", Other: "ann", Deed: DeedAsk},
		&Apply{Conversation: "tea"},
	}
	for _, c := range requests {
		w.done("eve", c)
	}
	w.done("ann", &AnswerInvitation{Conversation: "club"})
	w.done("ann", &Relate{User: "ann", Other: "eve", Deed: DeedRefuse})
	w.done("ann", &Decide{Conversation: "tea", User: "eve"})
	w.settle()
	check := func(declined bool) {
		t.Helper()
		w.sweep()
		v, err := w.ofConversation("club").View()
		w.check(err)
		stored := v.Get(inviteKeyOf(conversationScope(worldApp, "club"), tableInvitation, "ann")) != nil
		w.check(v.Close())
		persons, err := w.ofUser("ann").People.Persons(worldApp, "eve", []wire.UserID{"ann"}, AudienceEverybody)
		if w.check(err); stored != declined || persons[0].DeclinedRecently(w.stamp) != declined {
			t.Errorf("the invitation is stored: %t, and the invitee is %+v; want a decline: %t", stored, persons[0], declined)
		}
		for _, c := range requests {
			if r := w.do("eve", c); (r.Refusal == kernel.Forbidden) != declined || (r.Refusal == kernel.None) == declined {
				t.Errorf("%T: %+v, want it refused: %t", c, r, declined)
			}
		}
	}
	w.stamp += cooldownMillis - 1000
	check(true)
	w.stamp += 1000
	check(false)
}

// Replicas of an earlier release must get the same rows.
func TestNoCooldownBelowItsLevel(t *testing.T) {
	w := newWorld(t, 1)
	w.level = cooldownLevel - 1
	w.publicGroup("ann")
	w.done("eve", &CreateConversation{ID: "club", Preset: PresetBasic})
	for range 2 {
		w.done("eve", &InviteUsers{Conversation: "club", Users: []wire.UserID{"ann"}, Millis: 60_000})
		w.done("ann", &AnswerInvitation{Conversation: "club"})
		w.done("eve", &Relate{User: "eve", Other: "ann", Deed: DeedAsk})
		w.done("ann", &Relate{User: "ann", Other: "eve", Deed: DeedRefuse})
		w.done("eve", &Apply{Conversation: "tea"})
		w.done("ann", &Decide{Conversation: "tea", User: "eve"})
		w.settle()
	}
}

func TestAskingEndsTheFriendCooldown(t *testing.T) {
	w := newWorld(t, 1)
	w.level = cooldownLevel
	ask := &Relate{User: "eve", Other: "ann", Deed: DeedAsk}
	w.done("eve", ask)
	w.done("ann", &Relate{User: "ann", Other: "eve", Deed: DeedRefuse})
	w.done("ann", &Relate{User: "ann", Other: "eve", Deed: DeedAsk})
	w.done("ann", &Relate{User: "ann", Other: "eve", Deed: DeedPart})
	if r := w.done("eve", ask); !r.More {
		t.Errorf("the second request is not pending: %+v", r)
	}
}
