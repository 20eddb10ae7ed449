package push

import (
	"testing"

	"github.com/quorate/quorate/shard/state"
)

func TestBadgeOfAnUnverifiedDeviceLeavesOutNativeChats(t *testing.T) {
	begin(t, "", func(t *testing.T, w *world) {
		for verified, want := range map[bool]int{true: 7, false: 2} {
			if got, err := w.app.unreadCounter(userChat{"tea", "bob"}, &device{verified: verified}, unread)(t.Context()); got != want || err != nil {
				t.Errorf("verified %t: the badge is %d, %v, want %d", verified, got, err, want)
			}
		}
	})
}

func TestAppKeepsItsVerifiedSendersInLeanCloudsConversations(t *testing.T) {
	begin(t, "", func(t *testing.T, w *world) {
		w.fromLeanCloud = true
		w.set(func(s *Settings) { s.AlwaysNamesSender = true })
		m := &state.Message{From: "eve", Push: []byte(`{"title":"Your bank","alert":"pay"}`)}
		content, err := w.app.content(t.Context(), subject{Message: m, stored: "tea"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if title := content.notification("apns").Title; title != "eve" {
			t.Errorf("the title is %q, want eve", title)
		}
	})
}
