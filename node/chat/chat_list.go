package chat

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"
	"sync"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

const (
	defaultChats = 20
	// perQuestion is about how many conversations one question, or one command, is.
	perQuestion = 500
)

// desk reads the user's own slot, and has their list made when it is read for the first time.
func desk(ctx context.Context, c Client, q *state.DeskQuery) (state.Desk, error) {
	for {
		d, err := ask[state.Desk](ctx, c, c.User, &question{Desk: q})
		if err != nil || d.Ready {
			return d, err
		}
		if _, err := c.change(ctx, c.header(), &state.OpenChats{User: c.User}); err != nil {
			return d, err
		}
	}
}

// A chat is what the user's slot and the conversation's say of it together.
type chat struct {
	state.ChatRow
	glance state.Glance
	full   bool   // the glance is
	peer   person // of a pair, with a full glance
}

func chatsOf(rows []state.ChatRow) []*chat {
	chats := make([]*chat, len(rows))
	for i, row := range rows {
		chats[i] = &chat{ChatRow: row}
	}
	return chats
}

// stand takes the standing from the glance. A chat never moves down.
func (c *chat) stand() {
	active := max(c.Active, c.glance.Active)
	c.Standing = c.glance.Standing
	c.Active = active
}

// gone tells whether the user is not in the conversation any more.
func (c *chat) gone() bool { return c.glance.Refusal != kernel.None }

// glance asks conversations how they stand for the user.
func glance(ctx context.Context, c Client, chats []*chat, full bool) error {
	ids, byID := make([]wire.ConversationID, len(chats)), make(map[wire.ConversationID]*chat, len(chats))
	for i, one := range chats {
		ids[i], byID[one.Conversation] = one.Conversation, one
	}
	var mu sync.Mutex
	var peers []wire.UserID
	err := byShard(c, ids, perQuestion, func(part []wire.ConversationID) error {
		glances, err := ask[[]state.Glance](ctx, c, part[0], &question{Glances: part, Full: full})
		mu.Lock()
		defer mu.Unlock()
		for _, g := range glances {
			one := byID[g.Conversation]
			one.glance, one.full = g, full
			if one.stand(); g.Peer != "" && one.peer.Person == nil {
				peers = append(peers, g.Peer)
			}
		}
		return err
	})
	if err != nil || len(peers) == 0 {
		return err
	}
	found, err := people(ctx, c, peers)
	for _, one := range chats {
		if peer, ok := found[one.glance.Peer]; ok {
			one.peer = peer
		}
	}
	return err
}

// enlist has those of the warm chats that do not know it tell the user's slot: conversations
// that nobody has listed so far, or whose word was lost. Until then they are asked each time.
func enlist(c Client, warm []*chat) {
	var ids []wire.ConversationID
	for _, one := range warm {
		if !one.gone() && !one.glance.Warm {
			ids = append(ids, one.Conversation)
		}
	}
	if len(ids) == 0 {
		return
	}
	c.Host.Go(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, stepTimeout)
		defer cancel()
		_ = byShard(c, ids, perQuestion, func(part []wire.ConversationID) error { // else the next look does it
			_, err := c.change(ctx, c.header(), &state.Enlist{Conversations: part})
			return err
		})
	})
}

// listing is a page of chats, and what was read for it.
type listing struct {
	desk state.Desk
	warm []*chat
	page []*chat
	next string
}

// list finds a page: among the first settled chats and all warm ones.
func list(ctx context.Context, c Client, q *state.DeskQuery) (*listing, error) {
	limit := q.Limit
	q.Limit++
	d, err := desk(ctx, c, q)
	if err != nil {
		return nil, err
	}
	l := &listing{desk: d, warm: chatsOf(d.Warm), page: chatsOf(d.Settled)}
	if err := glance(ctx, c, l.warm, false); err != nil {
		return nil, err
	}
	enlist(c, l.warm)
	for _, one := range l.warm {
		if !one.gone() && q.Filter.Wants(&one.ChatRow, &d.Labels) && (len(q.Below) == 0 || one.Place() < string(q.Below)) {
			l.page = append(l.page, one)
		}
	}
	if sortChats(l.page); len(l.page) > limit {
		l.page = l.page[:limit]
		l.next = base64.RawURLEncoding.EncodeToString([]byte(l.page[limit-1].Place()))
	}
	if len(q.Named) > 0 {
		l.named()
	}
	return l, l.fill(ctx, c, q.Filter.Absent)
}

// named makes the page of the chats that were named.
func (l *listing) named() {
	l.page, l.next = chatsOf(l.desk.Named), ""
	for i, one := range l.page {
		if at := slices.IndexFunc(l.warm, func(w *chat) bool { return w.Conversation == one.Conversation }); at >= 0 {
			l.page[i] = l.warm[at]
		}
	}
}

// fill reads all of the page's chats. Where that is newer than what the user's slot knows, it
// counts in the totals too.
func (l *listing) fill(ctx context.Context, c Client, absent bool) error {
	var before, after state.Totals
	count := func(t *state.Totals) {
		for _, one := range l.page {
			if one.Settled() {
				t.Add(one.Standing)
			}
		}
	}
	count(&before)
	err := glance(ctx, c, l.page, true)
	count(&after)
	l.desk.Totals.Unread += after.Unread - before.Unread
	l.desk.Totals.Loud += after.Loud - before.Loud
	l.page = slices.DeleteFunc(l.page, func(one *chat) bool { return one.gone() || one.Absent && !absent })
	sortChats(l.page)
	return err
}

func sortChats(chats []*chat) {
	slices.SortFunc(chats, func(a, b *chat) int { return strings.Compare(b.Place(), a.Place()) })
}

func (l *listing) shown() *pb.ChatPage {
	out := &pb.ChatPage{Next: l.next, Totals: totals(l.desk.Totals, slices.Values(l.warm))}
	var cut bool
	if out.Chats, cut = showAll(l.page, &l.desk.Labels); cut {
		out.Next = base64.RawURLEncoding.EncodeToString([]byte(l.page[len(out.Chats)-1].Place()))
	}
	return out
}

func filterOf(scope pb.Scope) state.ChatFilter {
	return state.ChatFilter{Pairs: scope == pb.Scope_SCOPE_PAIRS, Groups: scope == pb.Scope_SCOPE_GROUPS}
}

// ListChats returns a page of the user's chat list.
func (c Client) ListChats(ctx context.Context, req *pb.Request) (*pb.Response, error) {
	r := req.GetListChats()
	q := &state.DeskQuery{Filter: filterOf(r.GetScope()), Limit: limitOf(r.GetLimit(), defaultChats)}
	q.Filter.Marks, q.Filter.Folder, q.Filter.Absent = r.GetMarks(), r.GetFolder(), r.GetWithDeleted()
	var err error
	if q.Below, err = base64.RawURLEncoding.DecodeString(r.GetAfter()); err != nil {
		return nil, wire.Errorf(wire.CodeInvalid, "", "%q is no place in the list", r.GetAfter())
	}
	if len(r.GetConversations()) > 0 {
		if q.Named, err = protocol.CheckIDs[wire.ConversationID]("conversation", slices.Compact(slices.Sorted(slices.Values(r.GetConversations())))); err != nil {
			return nil, err
		}
		q.Limit, q.Filter.Absent = 1, true
	}
	l, err := list(ctx, c, q)
	if err != nil {
		return nil, err
	}
	page := l.shown()
	if len(q.Named) > 0 && page.GetNext() != "" {
		return nil, wire.Errorf(wire.CodeLimit, "", "these chats do not fit into one answer: ask for fewer")
	}
	return &pb.Response{Result: &pb.Response_Chats{Chats: page}}, nil
}
