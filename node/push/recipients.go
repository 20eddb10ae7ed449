package push

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// grace is how old a message is at least when it is looked who is away: who comes back so soon
	// needs no notice.
	grace = time.Second
	// beat is how often that is looked at. All shards do it at the same moment, and share their questions.
	beat = 2 * time.Second
	// membersPage is how many members are read at a time.
	membersPage = 500
)

// audience is who is to know of a message.
type audience struct {
	conversation string // as apps call it
	users        []wire.UserID
	muted        map[wire.UserID]bool // those of them who want no notices of it
}

// members returns a page of those who may be pushed. Who has left a chat room without a word stays its
// member for a while, and is not.
func (a *App) members(id wire.ConversationID, after wire.UserID) (state.MemberPage, error) {
	page, err := a.host.Members(a.id, id, after, membersPage)
	if _, gone := errors.AsType[*kernel.RefusedError](err); gone || page.Preset == state.PresetRoom {
		return state.MemberPage{}, nil
	}
	return page, err
}

// candidates is members for one message. A reply in a thread is pushed only to its followers.
func (a *App) candidates(id wire.ConversationID, m *state.Message, after wire.UserID) (state.MemberPage, error) {
	if !m.Is(state.TraitThreadReply) {
		return a.members(id, after)
	}
	page, err := a.host.Followers(a.id, id, m.More.Thread, state.Paging{After: after, Limit: membersPage})
	if _, gone := errors.AsType[*kernel.RefusedError](err); gone {
		return state.MemberPage{}, nil
	}
	return page, err
}

// audience returns the members to whom a message may be pushed.
func (a *App) audience(id wire.ConversationID, m *state.Message) (*audience, error) {
	all := &audience{muted: map[wire.UserID]bool{}}
	for after := wire.UserID(""); ; {
		page, err := a.candidates(id, m, after)
		if err != nil {
			return nil, err
		}
		for i := range page.Members {
			one := &page.Members[i]
			after = one.User
			may, quiet := m.MayPushTo(one)
			if may {
				all.users = append(all.users, one.User)
			}
			if quiet {
				all.muted[one.User] = true
			}
		}
		if !page.More {
			if service, ok := state.ServiceOf(id); ok {
				id = service
			}
			all.conversation = leandoc.ShownID(id, page.Preset)
			return all, nil
		}
	}
}

// stillDue returns those of the users for whom a message is still to be pushed.
func (a *App) stillDue(id wire.ConversationID, seq wire.Seq, users []wire.UserID) (map[wire.UserID]bool, error) {
	of := make(map[wire.UserID][]wire.Seq, len(users))
	for _, user := range users {
		of[user] = []wire.Seq{seq}
	}
	of, err := a.host.StillUnread(a.id, id, of)
	due := make(map[wire.UserID]bool, len(of))
	for user, seqs := range of {
		due[user] = len(seqs) > 0
	}
	return due, err
}

// isBanned reports whether the app has banned a user. A stream that they had open is then not pushed.
func (a *App) isBanned(ctx context.Context, user wire.UserID) (bool, error) {
	if bans, ok := a.host.(frontend.BanChecker); ok && user != "" {
		return bans.IsBanned(ctx, a.id, user)
	}
	return false, nil
}

// woken returns a test for who of them is pushed, after what the app has said.
func (a *audience) woken(said *hooks.Waking) func(wire.UserID) bool {
	named := map[wire.UserID]bool{}
	if said.Only != nil {
		for _, u := range *said.Only {
			named[u] = true
		}
	}
	return func(u wire.UserID) bool {
		return !said.Skip && (!a.muted[u] || said.Force) && (said.Only == nil || named[u])
	}
}

var (
	_ eventsink.Filter  = (*outlet)(nil)
	_ eventsink.Pausing = (*outlet)(nil)
)

// Sift implements [eventsink.Filter]: a conversation costs nothing for each message while none of its
// members has a device of this service to wake.
func (o *outlet) Sift(ctx context.Context, ids []wire.ConversationID, until int64) map[wire.ConversationID]bool {
	due := time.UnixMilli(until).Add(grace + beat - time.Millisecond).Truncate(beat)
	_ = clock.Sleep(ctx, min(due.Sub(time.UnixMilli(o.app.host.Millis())), grace+beat)) // what follows ends with the context, too
	wanted, in := map[wire.ConversationID]bool{}, map[wire.UserID][]wire.ConversationID{}
	for _, id := range ids {
		users, known := o.app.roster(cmp.Or(id.Community(), id))
		if !known || len(in) >= mostHeld {
			wanted[id] = true
			continue
		}
		for _, u := range users {
			in[u] = append(in[u], id)
		}
	}
	for _, u := range o.reachable(ctx, slices.Collect(maps.Keys(in)), until) {
		for _, id := range in[u] {
			wanted[id] = true
		}
	}
	return wanted
}

// reachable returns those of the users for whom this outlet may have something to do.
func (o *outlet) reachable(ctx context.Context, users []wire.UserID, since int64) []wire.UserID {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	s := o.app.settings.Load()
	away, all, err := o.app.reach(ctx, users, since)
	if err != nil {
		return users
	}
	if s.Hook != nil {
		return away
	}
	return slices.Collect(maps.Keys(usersOf(slices.DeleteFunc(all, func(d *device) bool { return s.route(d).kind != o.kind }))))
}
