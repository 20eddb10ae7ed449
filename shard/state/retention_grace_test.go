package state

import (
	"math/rand/v2"
	"testing"

	"github.com/quorate/quorate/shard/kernel"
)

func TestRetentionGrace(t *testing.T) {
	for _, retain := range []func(millis, grace int64) kernel.Command{
		func(millis, grace int64) kernel.Command {
			return &Retain{Conversation: "tea", Millis: millis, Own: true, GraceMillis: grace}
		},
		func(millis, grace int64) kernel.Command {
			return &SetPolicy{Conversation: "tea", Change: PolicyChange{RetentionMillis: &millis}, GraceMillis: grace}
		},
	} {
		const hour = dayMillis / 24
		w := newTimedWorld(t)
		w.level = 16
		w.done("ann", teaSend("oldest", Carried{}))
		w.wait(defaultRetentionMillis - hour)
		w.done("ann", teaSend("a", Carried{}))
		w.done("", retain(1000, dayMillis))
		w.wait(hour - 1)
		w.want("[oldest a]", w.bodies())
		w.wait(1) // the previous retention is still in force
		w.want("[a]", w.bodies())

		w.done("", retain(2000, dayMillis)) // longer than the mistake, but not an undo
		w.wait(dayMillis - 1)
		w.done("", retain(defaultRetentionMillis, dayMillis))
		w.wait(10 * dayMillis)
		w.want("[a]", w.bodies())

		w.done("ann", teaSend("b", Carried{}))
		e, err := w.shards[0].Expiry(t.Context(), worldApp, ExpiryQuery{Conversation: "tea", Millis: 5 * dayMillis, GraceMillis: dayMillis, At: w.stamp})
		w.want("1 true <nil>", e.Messages, *e.Grace == RetentionGrace{defaultRetentionMillis, w.stamp + dayMillis}, err)
		w.done("", retain(5*dayMillis, dayMillis))
		w.wait(dayMillis - 1)
		w.done("", retain(5*dayMillis, dayMillis)) // a repetition does not extend it
		w.wait(1)
		w.want("[b]", w.bodies())

		w.done("", retain(1000, dayMillis))
		w.done("", retain(1000, 0))
		w.wait(1)
		w.want("[]", w.bodies())
		w.replay(rand.New(rand.NewPCG(1, 1)))
	}
}
