package delivery

import (
	"context"

	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/wire"
)

// sifting is about how many entries a [eventsink.Filter] is asked at once.
const sifting = 10_000

// sifted is what a sieve wants of the entries up to an index of the raft log.
type sifted struct {
	upto   uint64
	wanted map[wire.ConversationID]bool
}

// next returns the events of the next round, and those of them that are to be told. False: the
// backlog does not know that far back.
func (t *dispatcher) next(ctx context.Context, b *backlog) (all, wanted []event, ok bool) {
	sieve, sifts := t.outlet.(eventsink.Filter)
	if !sifts {
		all, ok = b.after(t.place.Upto, round, t.r.state.Reloads())
		return all, all, ok
	}
	if all, ok = b.after(t.place.Upto, sifting, t.r.state.Reloads()); len(all) == 0 {
		return nil, nil, ok
	}
	if last := all[len(all)-1]; all[0].index > t.sifted.upto {
		t.sifted = sifted{last.index, sieve.Sift(ctx, conversationsIn(all), last.stamp)}
	}
	for i := range all {
		e := &all[i]
		if e.index > t.sifted.upto || len(wanted) >= round && e.index != all[i-1].index {
			return all[:i], wanted, true
		}
		if t.sifted.wanted[e.id] {
			wanted = append(wanted, *e)
		}
	}
	return all, wanted, true
}

func conversationsIn(events []event) []wire.ConversationID {
	var ids []wire.ConversationID
	seen := map[wire.ConversationID]bool{}
	for i := range events {
		if id := events[i].id; !seen[id] {
			seen[id], ids = true, append(ids, id)
		}
	}
	return ids
}
