package chat

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// peerWatch finds out when a direct chat that the client holds has a new title or avatar. Both come
// from the other user's profile, so no entry in the chat's log reports them. It follows up to
// [wire.MaxWatched] users, and runs in the steps of a chat watch.
type peerWatch struct {
	worker *worker

	// Guarded by the worker's lock.
	pages  map[wire.UserID]*peer // from pages that the client has read since the last step
	pulsed map[wire.UserID]bool

	peers map[wire.UserID]*peer // the steps' own
}

// peer is the other user of a direct chat, as the client has them.
type peer struct {
	tap           *tap
	chat          wire.ConversationID
	title, avatar string
	nextPulse     wire.Offset // of their profile when it was first read; 0: unknown
}

func peerOf(c *pb.Chat) *peer {
	return &peer{chat: wire.ConversationID(c.GetConversation()), title: c.GetTitle(), avatar: c.GetAvatar()}
}

func newPeerWatch(w *worker) *peerWatch {
	return &peerWatch{worker: w, pages: map[wire.UserID]*peer{}, pulsed: map[wire.UserID]bool{}, peers: map[wire.UserID]*peer{}}
}

// listed takes a page that the client has read. Any goroutine may call it.
func (p *peerWatch) listed(chats []*pb.Chat) {
	p.worker.tell(func() {
		for _, c := range chats {
			if user := wire.UserID(c.GetPeer()); user != "" && p.pages[user] == nil && len(p.pages) < wire.MaxWatched {
				p.pages[user] = peerOf(c)
			}
		}
	})
}

// sent takes chats that the watch sends, and in the same order what they were made from.
func (p *peerWatch) sent(chats []*pb.Chat, from []*chat) {
	for i, c := range chats {
		user := wire.UserID(c.GetPeer())
		if had := p.peers[user]; had != nil {
			had.title, had.avatar = c.GetTitle(), c.GetAvatar()
		} else if user != "" && len(p.peers) < wire.MaxWatched {
			p.peers[user] = peerOf(c)
			p.peers[user].nextPulse = from[i].peer.nextPulse
		}
	}
}

// isCurrent reports whether a person that was read earlier is as the watch knows them. That is never
// certain with a remark, which the end of a friendship removes without a pulse of the chat.
func (p *peerWatch) isCurrent(one person) bool {
	had := p.peers[wire.UserID(one.GetUser())]
	return had != nil && had.shows(one) && one.GetContact().GetRemark() == ""
}

func (p *peer) shows(one person) bool {
	return p.title == titleOf(one.Person) && p.avatar == one.GetProfile().GetAvatar()
}

// follow subscribes to the profiles of new peers. Each is compared once that is granted, unless it is known
// to be unchanged.
func (p *peerWatch) follow() (err error) {
	w := p.worker
	w.mu.Lock()
	for user, one := range p.pages {
		if p.peers[user] == nil && len(p.peers) < wire.MaxWatched {
			p.peers[user] = one
		}
	}
	clear(p.pages)
	w.mu.Unlock()
	var added []wire.UserID
	for user, one := range p.peers {
		if one.tap == nil {
			added = append(added, user)
		}
	}
	slices.Sort(added)
	for _, user := range added {
		pulsed := func(*tail.Batch) { w.tell(func() { p.pulsed[user] = true }) }
		log := state.LogKey{App: w.App, User: user, Pulse: state.PulseCard}
		one := p.peers[user]
		changed := func(at tail.Started) bool { return at.Last+1 != one.nextPulse }
		if one.tap, err = w.follow(tail.Request{Log: log, FromEnd: true}, &tap{heard: pulsed}, changed); err != nil {
			return err
		}
	}
	return nil
}

// changed returns the chats whose title or avatar is out of date.
func (p *peerWatch) changed(ctx context.Context) (chats []wire.ConversationID, _ error) {
	w := p.worker
	w.mu.Lock()
	users := slices.DeleteFunc(slices.Sorted(maps.Keys(p.pulsed)), func(user wire.UserID) bool { return p.peers[user] == nil })
	clear(p.pulsed)
	w.mu.Unlock()
	if len(users) == 0 {
		return nil, nil
	}
	found, err := people(ctx, w.Client, users)
	if err != nil {
		return nil, err
	}
	for _, user := range users {
		if had := p.peers[user]; !had.shows(found[user]) {
			chats = append(chats, had.chat)
		}
	}
	return chats, nil
}

// clear forgets all peers, as the client does at a reset.
func (p *peerWatch) clear() {
	for _, one := range p.peers {
		one.tap.close()
	}
	clear(p.peers)
}
