package load

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	circleUsers = 4
	// circleGuests only come and go, so that some do while a leader changes.
	circleGuests = 4
)

// A conversation other than the first is written to for awakeFor in each cycle. The rest is long
// enough for it to cool.
const (
	cycle    = 18 * time.Second
	awakeFor = 6 * time.Second
)

// circle is the users of the chat product. They have conversations of their own.
//
// The groups cover each way in which chat lists follow a conversation. One is always busy. One with 37
// members alternates between warm and cold, and another may cross the size up to which changes are
// pushed. One is a basic conversation, which is listed only when someone first reads the list. In one
// run out of eight a group has 500 members, so that the next join makes it permanently warm.
type circle struct {
	crew     *Crew
	users    []wire.UserID
	chatters []*chatter // as many as groups: each founds one
	guests   []*chatter
	founded  bool // all groups are there

	mu    sync.Mutex
	talks []wire.ConversationID // the groups, then pairs
	posts []post                // that were acknowledged
	link  client.InviteLink     // the newest
}

// post is a message that a chatter has sent.
type post struct {
	client.Sent
	in     wire.ConversationID
	from   wire.UserID
	traits client.Trait
	aside  bool // it is for some members
}

func newCircle(crew *Crew) *circle {
	c := &circle{crew: crew, talks: make([]wire.ConversationID, groups)}
	hire := func(user wire.UserID, device rune) *chatter {
		stream := uint64(3000 + len(c.chatters) + len(c.guests))
		return &chatter{circle: c, user: user, name: fmt.Sprintf("%s%c", user, device), rng: rand.New(rand.NewPCG(crew.opts.Seed, stream))}
	}
	for i := range circleUsers {
		c.users = append(c.users, wire.UserID(fmt.Sprintf("h%d", i)))
		c.chatters = append(c.chatters, hire(c.users[i], 'a'))
	}
	second := hire(c.users[1], 'b')
	second.friendsOnly = true
	c.chatters = append(c.chatters, second)
	for i := range circleGuests {
		c.guests = append(c.guests, hire(wire.UserID(fmt.Sprintf("g%d", i)), 'a'))
	}
	return c
}

// everybody returns the users and the guests.
func (c *circle) everybody() []wire.UserID {
	all := slices.Clone(c.users)
	for _, g := range c.guests {
		all = append(all, g.user)
	}
	return all
}

func together(chatters []*chatter, do func(*chatter)) {
	var all sync.WaitGroup
	for _, h := range chatters {
		all.Go(func() { do(h) })
	}
	all.Wait()
}

// work lets everybody do what they do, until ctx ends.
func (c *circle) work(ctx context.Context) {
	var guests sync.WaitGroup
	defer guests.Wait()
	for i, g := range c.guests {
		guests.Go(func() { g.visit(ctx, i == 0) })
	}
	together(c.chatters, func(h *chatter) { c.found(ctx, h) })
	c.founded = ctx.Err() == nil
	together(c.chatters, func(h *chatter) { h.work(ctx) })
}

// The places of the groups among a circle's conversations.
const (
	groupWork = iota
	groupClub
	groupTown
	groupPlain
	groupAttic
	groups
)

// found makes the group that has the chatter's own place.
func (c *circle) found(ctx context.Context, h *chatter) {
	place, u := slices.Index(c.chatters, h), c.users
	n := [groups]client.NewConversation{
		groupWork:  {Name: "work", Preset: client.Work, Members: u},
		groupClub:  {Name: "club", Preset: client.Public, Members: u[:1], Managers: u[:1]},
		groupTown:  {Name: "town", Preset: oneOf(h.rng, client.Community, client.Meeting), Members: u[1:]},
		groupPlain: {Name: "plain", Members: u}, // is listed when somebody first looks
		groupAttic: {Name: "attic", Preset: client.Work, Members: u},
	}[place]
	size := 0
	switch {
	case place == groupTown && h.rng.IntN(8) == 0: // whoever joins makes it one that stays warm
		size = wire.MaxMembersAdded
	case place == groupClub && h.rng.IntN(2) == 0: // joins and leaves cross the size up to which changes are pushed
		size = state.MaxPushedMembers - 1
	case place == groupAttic: // it is cold and warm in turn
		size = state.MaxPushedMembers + circleUsers + 1
	}
	for len(n.Members) < size {
		n.Members = append(slices.Clip(n.Members), wire.UserID(fmt.Sprintf("silent%d", len(n.Members))))
	}
	for c.talk(place) == "" && clock.Sleep(ctx, 20*time.Millisecond) == nil {
		var info *client.Info
		if h.signIn(ctx) && h.call(ctx, history.OpChatter, history.Chat{Key: "create"}, func(ctx context.Context, e *history.Event) (err error) {
			if info, err = h.q.Create(ctx, n); err == nil {
				e.Chat().Conversation = info.ID
			}
			return err
		}) {
			c.mu.Lock()
			c.talks[place] = info.ID
			c.mu.Unlock()
		}
	}
}

func oneOf[T any](rng *rand.Rand, all ...T) T { return all[rng.IntN(len(all))] }

// talk returns the conversation at a place.
func (c *circle) talk(i int) wire.ConversationID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.talks[i]
}

// awakeLocked tells whether a conversation may be written to now.
func (c *circle) awakeLocked(id wire.ConversationID) bool {
	i := slices.Index(c.talks, id)
	return i == groupWork || (c.crew.rec.Now()+time.Duration(i)*5*time.Second)%cycle < awakeFor
}

// settle has the watched lists compared as the faults have left them. Then some conversations get a
// last word, so that the last look finds warm ones beside cold ones.
func (c *circle) settle(ctx context.Context) {
	together(c.chatters, func(h *chatter) {
		if h.patient = true; h.watching && h.q.Err() == nil {
			h.look(ctx, false)
		}
	})
	together(c.chatters, func(h *chatter) {
		if h.ready(ctx) && c.founded && h.rng.IntN(2) == 0 {
			h.postIn(ctx, c.talk(h.rng.IntN(groups)))
		}
	})
}

// finish records who is there, and what each device sees.
func (c *circle) finish(ctx context.Context) {
	var there []wire.UserID
	for _, h := range slices.Concat(c.chatters, c.guests) {
		if h.q != nil && h.q.Err() == nil {
			there = append(there, h.user)
		}
	}
	c.crew.rec.Add(history.Event{Op: history.OpPresent, State: &history.State{Chat: &history.Chat{Users: there}}})
	together(c.chatters, func(h *chatter) {
		if !h.watching {
			c.crew.rec.Add(history.Event{Op: history.OpLook, Client: h.name, Outcome: history.Unknown, Error: "not signed in", State: &history.State{Chat: &history.Chat{User: h.user}}})
			return
		}
		h.look(ctx, true)
		if p, ok := h.post(func(p post) bool { return p.from == h.user && p.traits&client.AskReceipts != 0 }); ok {
			h.tally(ctx, p, true)
		}
	})
}

func (c *circle) close() { together(slices.Concat(c.chatters, c.guests), (*chatter).signOut) }
