package state

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// rowsOf returns the rows of an app and their slots, and all other apps' rows.
func (s *rowScenario) rowsOf(app wire.AppID) (own, others []Row, slots []wire.Slot) {
	for _, r := range s.rows() {
		if o, ok := OwnerOf(r.Key); ok && o.App == app {
			own, slots = append(own, r), append(slots, kernel.KeySlot(r.Key))
		} else if ok {
			others = append(others, r)
		}
	}
	return own, others, slices.Compact(slots)
}

// addNeighbours gives two other apps a conversation in the slot of "tea". Their ids sort on both
// sides of the app's.
func (s *rowScenario) addNeighbours() {
	for _, app := range []wire.AppID{"a", worldApp + "2"} {
		n := 0
		for wire.SlotOf(app, strconv.Itoa(n)) != wire.SlotOf(worldApp, "tea") {
			n++
		}
		s.at(0, kernel.Header{App: app, Actor: "ann", Token: kernel.Token{N: 1}}, &CreateConversation{ID: wire.ConversationID(strconv.Itoa(n)), Preset: PresetBasic})
	}
}

func TestDeleteAppLeavesNoRow(t *testing.T) {
	s := newRowScenario(t)
	s.addNeighbours()
	send := &SendMessage{Conversation: "tea", From: "ann", Body: []byte("old")}
	for range 300 { // enough for a range deletion
		s.done("", send)
	}
	own, others, slots := s.rowsOf(worldApp)
	view, err := s.shards[0].View()
	if err != nil {
		t.Fatal(err)
	}
	seen := 0
	view.EachOfApp(worldApp, 0, func(_, _ []byte) bool { seen++; return true })
	if err := view.Close(); err != nil || seen != len(own) || len(others) == 0 {
		t.Fatalf("a view finds %d of %d rows, beside %d others: %v", seen, len(own), len(others), err)
	}
	if r := s.do("", &DeleteApp{Slots: slots, UnlessData: true}); r.Refusal != kernel.Forbidden {
		t.Fatalf("an app with data is cleared: %+v", r)
	}
	h := kernel.Header{App: worldApp} // a send in the same entry leaves rows that are not written yet
	s.packed(0, kernel.EncodeCommand(nil, h, send), kernel.EncodeCommand(nil, h, &DeleteApp{Slots: slots}))
	own, after, _ := s.rowsOf(worldApp)
	if diff := cmp.Diff(others, after); diff != "" || len(own) > 0 {
		t.Fatalf("left: %q; other apps:\n%s", own, diff)
	}
	if counted, stored := s.shards[0].Waiting(), len(s.outbox()); counted != stored {
		t.Errorf("%d outbox rows are counted, and %d stored", counted, stored)
	}
	s.done("bob", &CreateConversation{ID: "tea", Preset: PresetBasic})
	if r := s.do("ann", &SendMessage{Conversation: "tea", Body: []byte("new")}); r.Refusal == kernel.None {
		t.Error("a member of the old conversation writes to the new one")
	}
	if r := s.done("bob", &SendMessage{Conversation: "tea", Body: []byte("new")}); r.Seq != 1 {
		t.Errorf("the first message has sequence %d", r.Seq)
	}
	if diff := cmp.Diff(s.dump(), s.replay(rand.New(rand.NewPCG(1, 2))).dump()); diff != "" {
		t.Errorf("a replay differs:\n%s", diff)
	}
}

// Timers and outboxes go on while some slots are deleted. Apply must not fail on what they find.
func TestDeleteAppSlotBySlot(t *testing.T) {
	for seed := range uint64(3) {
		s, dice := newRowScenario(t), rand.New(rand.NewPCG(seed, 0))
		_, _, slots := s.rowsOf(worldApp)
		for round := 0; len(slots) > 0; round++ {
			if round == 100 {
				t.Fatalf("slots %v still have rows", slots)
			}
			dice.Shuffle(len(slots), func(i, j int) { slots[i], slots[j] = slots[j], slots[i] })
			s.done("", &DeleteApp{Slots: slots[:1+len(slots)/4]})
			s.stamp += 12 * 3600 * 1000
			s.sweep()
			s.settle()
			_, _, slots = s.rowsOf(worldApp)
		}
	}
}

func TestSignInsAreNoData(t *testing.T) {
	for c, want := range map[kernel.Command]kernel.Refusal{
		&OpenChats{User: "ann"}:                              kernel.None,
		&BanUser{User: "ann"}:                                kernel.Forbidden,
		&SetStatus{User: "ann", Status: "busy"}:              kernel.Forbidden,
		&BlockConversation{User: "ann", Conversation: "tea"}: kernel.Forbidden,
		&CreateConversation{ID: "tea", Preset: PresetRoom}:   kernel.Forbidden,
	} {
		s := &rowScenario{world: newWorld(t, 1)}
		s.level = kernel.MaxLevel
		s.done("ann", &Login{User: "ann", Tag: "phone", Session: "s1", Node: "n1"})
		s.done("ann", &SignInDevice{User: "ann", DeviceInfo: DeviceInfo{Name: "phone"}, Login: 1})
		s.done("", c)
		_, _, slots := s.rowsOf(worldApp)
		if got := s.do("", &DeleteApp{Slots: slots, UnlessData: true}).Refusal; got != want {
			t.Errorf("after %T: %v, want %v", c, got, want)
		}
	}
}
