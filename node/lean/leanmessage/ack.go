package leanmessage

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/internal/capability"
	"github.com/quorate/quorate/node/internal/cursors"
	"github.com/quorate/quorate/node/internal/query"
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
	k := ackKey{app: c.app, conversation: id, user: c.user}
	c.door().acks.add(k, seq)
	if c.socket.offline {
		k.device = c.deviceName()
		c.door().acks.add(k, seq)
		c.replay.acked(id, seq)
	}
}

const (
	// ackEvery is how long acknowledgements are gathered.
	ackEvery = 500 * time.Millisecond
	// maxAcks is how many wait at most. Beyond it they are dropped: the next ones
	// say as much and more.
	maxAcks = 100_000
)

// acks gathers what clients have got, until there is a command to make of it: of
// each only the last matters.
type acks struct {
	host door.Host

	mu      sync.Mutex
	waiting map[ackKey]wire.Seq
	running bool
}

type ackKey struct {
	app          wire.AppID
	conversation wire.ConversationID
	user         wire.UserID
	device       string // empty: of all that the user has
}

func (a *acks) add(k ackKey, seq wire.Seq) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.waiting == nil {
		a.waiting = map[ackKey]wire.Seq{}
	}
	old, there := a.waiting[k]
	if !there && len(a.waiting) >= maxAcks {
		return
	}
	a.waiting[k] = max(old, seq)
	if !a.running {
		a.running = true
		a.host.Go(a.run)
	}
}

// run sends what is gathered until nothing is.
func (a *acks) run(ctx context.Context) {
	var proposing sync.WaitGroup
	defer proposing.Wait()
	for {
		_ = clock.Sleep(ctx, ackEvery)
		a.mu.Lock()
		waiting := a.waiting
		a.waiting = nil
		a.running = len(waiting) > 0
		a.mu.Unlock()
		if len(waiting) == 0 {
			return
		}
		a.send(ctx, waiting, &proposing)
		if ctx.Err() != nil {
			return
		}
	}
}

// send makes commands of acknowledgements.
func (a *acks) send(ctx context.Context, waiting map[ackKey]wire.Seq, proposing *sync.WaitGroup) {
	moves := map[wire.AppID][]state.CursorMove{}
	for k, seq := range waiting {
		if k.device != "" {
			c := &state.MoveDeviceCursor{Conversation: k.conversation, User: k.user, Device: k.device, Delivered: seq}
			a.submit(kernel.Header{App: k.app}, c, func(kernel.Result, error) {})
			continue
		}
		moves[k.app] = append(moves[k.app], state.CursorMove{Conversation: k.conversation, User: k.user, Delivered: seq})
	}
	for app, all := range moves {
		proposing.Go(func() { cursors.Move(ctx, a.host, app, all, a.propose) })
	}
}

func (a *acks) submit(h kernel.Header, c kernel.Command, done func(kernel.Result, error)) {
	if host, ok := a.host.(capability.BackgroundSubmitter); ok {
		host.SubmitBackground(h, c, done)
	} else {
		a.host.Submit(h, c, done)
	}
}

// propose is submit as a [cursors.ProposeFunc]. The host bounds the wait.
func (a *acks) propose(_ context.Context, h kernel.Header, c kernel.Command) (result kernel.Result, err error) {
	answered := make(chan struct{})
	a.submit(h, c, func(r kernel.Result, e error) {
		result, err = r, e
		close(answered)
	})
	<-answered
	return result, err
}
