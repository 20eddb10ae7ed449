package client

import (
	"testing"
	"time"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

func TestCongestionWindow(t *testing.T) {
	var g congestion
	now := time.Unix(1e9, 0)
	expect := func(when string, want int) {
		t.Helper()
		got := 0
		for got < 1000 && g.allows(got, now) {
			got++
		}
		if got != want {
			t.Errorf("%s: %d calls may be in flight, want %d", when, got, want)
		}
	}
	g.answered()
	expect("without overload", 1000)
	for range 50 {
		g.refused(now.Add(-time.Millisecond), now)
	}
	expect("after the refusals of one round trip", 9)
	for range 50 {
		now = now.Add(time.Second)
		g.refused(now, now)
	}
	expect("after many round trips", 1)
	for range 30 {
		g.answered()
	}
	expect("after answers", 4)
	now = now.Add(congestionLife)
	expect("long after the last refusal", 1000)
}

func TestLongRetryTimeHoldsOtherSends(t *testing.T) {
	for _, tc := range []struct {
		code   wire.Code
		millis uint32
		holds  bool
	}{{wire.CodeUnavailable, 3000, true}, {wire.CodeUnavailable, 900, false}, {wire.CodeLimit, 3000, false}} {
		bubble(t, []string{"n1"}, func(t *testing.T, c *cluster) {
			c.conversation("tea", "tom")
			c.conversation("cake", "tom")
			first := true
			c.on = func(_ *node, r *pb.Request) fate {
				if r.GetSendMessage() != nil && first {
					first = false
					return fate{refuse: &pb.Error{Code: uint32(tc.code), RetryAfterMillis: tc.millis}}
				}
				return fate{}
			}
			tom := dial(t, c.options("tom", "n1"))
			defer shut(t, tom)
			due := time.Now().Add(time.Duration(tc.millis) * time.Millisecond)
			send := func(id wire.ConversationID, seq wire.Seq, held bool) {
				tom.Conversation(id).SendAsync(t.Context(), Text("x"), func(sent Sent, err error) {
					if late := time.Since(due); err != nil || sent.Seq != seq || (late >= 0) != held || late > time.Second {
						t.Errorf("%+v: message %d to %s is number %d, %v after the retry time: %v", tc, seq, id, sent.Seq, late, err)
					}
				})
			}
			send("tea", 1, true)
			time.Sleep(200 * time.Millisecond)
			send("cake", 1, tc.holds)
			send("cake", 2, tc.holds)
			if _, err := tom.Conversation("cake").History(t.Context(), Range{}); err != nil || !time.Now().Before(due) {
				t.Errorf("%+v: a read waited for the retry time: %v", tc, err)
			}
			if err := tom.Flush(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
}
