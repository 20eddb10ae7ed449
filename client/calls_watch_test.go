package client

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/wire/pb"
)

func TestRingEndsAtItsDeadline(t *testing.T) {
	for _, skew := range []time.Duration{-time.Hour, 0, time.Hour} {
		for _, offline := range []bool{false, true} {
			t.Run(fmt.Sprint(skew, " offline=", offline), func(t *testing.T) {
				bubble(t, []string{"n1"}, func(t *testing.T, c *cluster) {
					began := time.Now()
					c.serverMillis = began.Add(skew).UnixMilli()
					ringing := func(id string, secondsLeft int64) *pb.Call {
						return &pb.Call{
							Id: id, Caller: "ann", Invitees: []*pb.Invitee{{User: "tom", State: pb.CallState_CALL_STATE_RINGING}},
							StartedMillis: c.serverMillis - 40_000, DeadlineMillis: c.serverMillis + 1000*secondsLeft,
						}
					}
					c.calls = []*pb.Call{ringing("long", 50), ringing("short", 20), ringing("over", -5)}
					c.conversation("") // the user's log
					tom := dial(t, c.options("tom", "n1"))
					defer shut(t, tom)
					ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
					defer cancel()
					if offline {
						time.AfterFunc(5*time.Second, func() { c.kill("n1") })
					}
					var got []string
					err := tom.Calls().Watch(ctx, func(call *Call) {
						got = append(got, fmt.Sprint(call.ID, " ", call.Invitees[0].State, " ", time.Since(began).Round(time.Second)))
					})
					want := []string{"over timed_out 0s", "short ringing 0s", "long ringing 0s", "short timed_out 21s", "long timed_out 51s"}
					if !slices.Equal(got, want) || ctx.Err() == nil {
						t.Errorf("got %q and %v, want %q", got, err, want)
					}
				})
			})
		}
	}
}
