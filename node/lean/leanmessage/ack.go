package leanmessage

import (
	"context"
	"time"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/internal/router/cursors"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// acknowledge takes what a client says it has got. There is no reply, and one that
// is lost is only less than the next one says.
func acknowledge(_ context.Context, c *client, in *leanpb.GenericCommand, done func(*leanpb.GenericCommand, error)) {
	done(nil, nil)
	m := in.GetAckMessage()
	id := storedID(m.GetCid())
	if wire.ValidID(string(id)) != nil || c.presetOf(id) == state.PresetRoom {
		return
	}
	place := ask.PlaceIn{Conversation: id, Message: messageNamed(m.GetMid()), Time: m.GetTots()}
	if seq, ok := c.feed.seqOf(place); ok && !c.knowsService(id) {
		c.markDelivered(id, seq)
		return
	}
	c.later(&c.errands.got, errand{PlaceIn: place}, c.markAllDelivered)
}

// markAllDelivered notes what was delivered to the user of which the session does not know
// the sequence.
func (c *client) markAllDelivered(ctx context.Context, some []errand) {
	var places []ask.PlaceIn
	for _, one := range some {
		places = append(places, c.servicePlaces(one.PlaceIn)...)
	}
	for _, p := range c.resolvePlaces(ctx, places) {
		c.markDelivered(p.id, p.seq)
	}
}

// placed is a place with the sequence that it stands for.
type placed struct {
	id  wire.ConversationID
	seq wire.Seq
}

// resolvePlaces asks for the sequences of places. What the shards do not say is not in the
// answer.
func (c *client) resolvePlaces(ctx context.Context, places []ask.PlaceIn) []placed {
	ctx, cancel := context.WithTimeout(ctx, c.door().opts.RequestTimeout)
	defer cancel()
	byID := map[string]ask.PlaceIn{}
	roots := make([]string, 0, len(places))
	for _, p := range places {
		root := string(p.Conversation)
		if _, twice := byID[root]; !twice {
			roots = append(roots, root)
		}
		byID[root] = p
	}
	found, _ := query.Collect(ctx, query.Grouping{Shards: c.host(), App: c.app}, roots, func(ctx context.Context, group []string) (some []placed, _ error) {
		q := &ask.Places{}
		for _, root := range group {
			q.Of = append(q.Of, byID[root])
		}
		a, err := c.host().Ask(ctx, c.app, c.user, group[0], &ask.Request{Places: q})
		if err != nil || a.Places == nil || len(a.Places.Seqs) != len(group) {
			return nil, err
		}
		for i, seq := range a.Places.Seqs {
			some = append(some, placed{q.Of[i].Conversation, seq})
		}
		return some, nil
	})
	return found
}

// markDelivered notes that a conversation was delivered to the user up to a message, and to
// the device of a client that is sent what it has missed.
func (c *client) markDelivered(id wire.ConversationID, seq wire.Seq) {
	if seq == 0 {
		return
	}
	// A full batcher drops the move. The client's next acknowledgement covers it.
	acks := c.door().acks
	_ = acks.Add(c.app, state.CursorMove{Conversation: id, User: c.user, Delivered: seq})
	if c.socket.offline {
		_ = acks.AddDevice(c.app, state.MoveDeviceCursor{Conversation: id, User: c.user, Device: c.deviceName(), Delivered: seq})
		c.replay.acked(id, seq)
	}
}

// ackEvery is how long acknowledgements are gathered.
const ackEvery = 500 * time.Millisecond

// newAcks returns the batcher that turns acknowledgements into cursor moves.
func newAcks(host frontend.Host) *cursors.Batcher {
	submit := func(h kernel.Header, c kernel.Command, done func(kernel.Result, error)) {
		if background, ok := host.(frontend.BackgroundSubmitter); ok {
			background.SubmitBackground(h, c, done)
		} else {
			host.Submit(h, c, done)
		}
	}
	return cursors.NewOnDemand(host, submit, func(task func(context.Context)) { host.Go(task) }, ackEvery)
}
