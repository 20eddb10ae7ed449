package chat

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// chatWatch follows the pulse of a user's list, and the logs of the chats that are warm. A
// message is added to its chat here, so that one to 10,000 members is not 10,000 questions.
// So is a read cursor that reaches the last message. After any other entry, of whatever kind, the chat is read again.
type chatWatch struct {
	worker

	// Guarded by the worker's lock.
	limit int
	news  map[wire.ConversationID]*news
	reset bool

	// The steps' own.
	pulse *tap
	taps  map[wire.ConversationID]*tap
	warm  map[wire.ConversationID]*chat
	desk  state.Desk                          // without its chats
	due   map[wire.ConversationID]*time.Timer // reads that wait, see [chatWatch.postpone]

	peers *peerWatch
}

// news is what has become known of a chat since the last step.
type news struct {
	stale    bool // it has to be read
	outdated bool // it has to be read, but that can wait
	messages []*state.Message
	read     wire.Seq // the user's read cursor; 0: it has not moved
	pulses   int      // changes of the chat in the user's slot
}

// maxNews is how many messages of a chat wait for a step; beyond it the chat is read.
const maxNews = 256

func newChatWatch(c Client, to Pusher, steps *stepLimit) *chatWatch {
	w := &chatWatch{taps: map[wire.ConversationID]*tap{}, due: map[wire.ConversationID]*time.Timer{}}
	w.peers = newPeerWatch(&w.worker)
	w.Client, w.to, w.steps, w.step = c, to, steps, w.takeStep
	w.leave = func() {
		w.pulse.close()
		w.warm = nil
		w.untap()
		w.peers.clear()
	}
	return w
}

func (w *chatWatch) restart(limit int) { w.tell(func() { w.limit, w.reset = limit, true }) }

func (w *chatWatch) newsOf(id wire.ConversationID) *news {
	if w.news == nil {
		w.news = map[wire.ConversationID]*news{}
	}
	if w.news[id] == nil {
		w.news[id] = &news{}
	}
	return w.news[id]
}

func (w *chatWatch) pulsed(b *tail.Batch) {
	w.tell(func() {
		if w.reset = w.reset || b == nil || len(w.news) > protocol.MaxIDs; w.reset {
			return
		}
		for _, e := range b.Entries {
			w.reset = w.reset || e.Conversation == ""
			w.newsOf(e.Conversation).pulses++
		}
	})
}

// heard takes what a warm chat's log tells.
func (w *chatWatch) heard(id wire.ConversationID, b *tail.Batch) {
	w.tell(func() {
		n := w.newsOf(id)
		if n.stale = n.stale || b == nil; n.stale {
			return
		}
		n.outdated = n.outdated || len(b.Entries) == 0
		for _, e := range b.Entries {
			switch {
			case e.Kind == state.EntryMessage && e.Message.Brought == 0 && len(n.messages) < maxNews:
				n.messages = append(n.messages, e.Message)
			case urgent(e):
				n.stale = true
			default:
				n.outdated = true
			}
		}
	})
}

func (w *chatWatch) cursorMoved(id wire.ConversationID, read wire.Seq) {
	w.tell(func() {
		n := w.newsOf(id)
		n.read = max(n.read, read)
	})
}

func (w *chatWatch) takeStep(ctx context.Context) (err error) {
	if w.pulse == nil { // once it is granted, all is read
		w.pulse, err = w.follow(tail.Request{Log: state.LogKey{App: w.App, User: w.User, Pulse: state.PulseChats}, FromEnd: true}, &tap{heard: w.pulsed}, always)
		return err
	}
	return w.catchUp(ctx)
}

func (w *chatWatch) catchUp(ctx context.Context) error {
	renamed, err := w.peers.changed(ctx)
	w.mu.Lock()
	for _, id := range renamed {
		w.newsOf(id).stale = true
	}
	heard, reset, limit := w.news, w.reset || err != nil || len(w.news) > protocol.MaxIDs, w.limit
	w.news, w.reset = nil, false
	w.mu.Unlock()
	if !reset && len(heard) > 0 {
		reset, err = w.update(ctx, heard)
	}
	if reset {
		err = w.readAll(ctx, limit)
	}
	if err == nil {
		err = cmp.Or(w.tap(), w.peers.follow())
	}
	if err != nil {
		w.mu.Lock()
		w.reset = true
		w.mu.Unlock()
	}
	return err
}

func (w *chatWatch) readAll(ctx context.Context, limit int) error {
	l, err := list(ctx, w.Client, &state.DeskQuery{Limit: limit})
	if err != nil {
		return err
	}
	w.warm, w.desk = make(map[wire.ConversationID]*chat, len(l.warm)), state.Desk{Totals: l.desk.Totals, Labels: l.desk.Labels}
	for _, one := range l.warm {
		w.warm[one.Conversation] = one
	}
	for id := range w.due {
		w.cancel(id)
	}
	page := l.shown()
	w.peers.clear()
	w.peers.sent(page.GetChats(), l.page)
	return w.push(&pb.Events{Chats: &pb.ChatsChanged{Reset_: true, Chats: page.GetChats(), Next: page.GetNext(), Totals: page.GetTotals()}})
}

// update tells of the chats that there is news of, or says that they are too many.
func (w *chatWatch) update(ctx context.Context, heard map[wire.ConversationID]*news) (reset bool, _ error) {
	var stale []wire.ConversationID
	var changed []*chat
	for _, id := range slices.Sorted(maps.Keys(heard)) {
		if advanced, ok := w.advance(w.warm[id], heard[id]); !ok {
			w.cancel(id)
			stale = append(stale, id)
		} else if advanced {
			changed = append(changed, w.warm[id])
		}
	}
	if len(stale)+len(changed) == 0 {
		return false, nil
	}
	if len(stale) > 0 {
		read, err := w.read(ctx, stale, heard)
		if err != nil {
			return false, err
		}
		changed = append(changed, read...)
	}
	out := &pb.ChatsChanged{Totals: totals(w.desk.Totals, maps.Values(w.warm))}
	changed = slices.DeleteFunc(changed, func(one *chat) bool {
		gone := one.gone() || one.Absent
		if gone {
			out.Gone = append(out.Gone, string(one.Conversation))
		}
		return gone
	})
	if out.Chats, reset = showAll(changed, &w.desk.Labels); reset {
		return true, nil
	}
	w.peers.sent(out.GetChats(), changed)
	return false, w.push(&pb.Events{Chats: out})
}

// advance applies news to a warm chat without a query. It is not ok if the chat has to be read.
func (w *chatWatch) advance(one *chat, n *news) (changed, ok bool) {
	if n.stale || n.pulses > 0 || one == nil || !one.full || n.outdated && !w.postpone(one) {
		return false, false
	}
	changed = len(n.messages) > 0 || n.read > one.glance.Read
	ok = one.glance.MarkRead(n.read)
	for _, m := range n.messages {
		if m.Offset > one.glance.Offset {
			one.glance.Add(m, w.User)
			ok = one.glance.MarkRead(n.read)
		}
	}
	one.stand()
	return changed, ok
}

// keepPeers saves the queries for the peers of chats that have only become cold. A new remark has a pulse
// of its own. If the one pulse so far was that one, the other follows, and then the peer is read.
func (w *chatWatch) keepPeers(read []*chat, heard map[wire.ConversationID]*news) {
	for _, one := range read {
		if had, n := w.warm[one.Conversation], heard[one.Conversation]; had != nil && one.Settled() && n.pulses == 1 && !n.stale && w.peers.isCurrent(had.peer) {
			one.peer = had.peer
		}
	}
}

// read reads chats anew, and with them which are warm.
func (w *chatWatch) read(ctx context.Context, ids []wire.ConversationID, heard map[wire.ConversationID]*news) ([]*chat, error) {
	d, err := desk(ctx, w.Client, &state.DeskQuery{Named: ids})
	if err != nil {
		return nil, err
	}
	read, warm := chatsOf(d.Named), make(map[wire.ConversationID]*chat, len(d.Warm))
	w.keepPeers(read, heard)
	var came, unnamed []*chat // the pulses of those are on their way, but the totals want them now
	for _, one := range chatsOf(d.Warm) {
		had := w.warm[one.Conversation]
		if i, named := slices.BinarySearch(ids, one.Conversation); named {
			one = read[i]
		} else if had != nil {
			one = had
		} else {
			unnamed = append(unnamed, one)
		}
		if warm[one.Conversation] = one; had == nil {
			came = append(came, one)
		}
	}
	if err := cmp.Or(glance(ctx, w.Client, read, true), glance(ctx, w.Client, unnamed, false)); err != nil {
		return nil, err
	}
	enlist(w.Client, came)
	w.warm, w.desk = warm, state.Desk{Totals: d.Totals, Labels: d.Labels}
	return read, nil
}

// tap follows the logs of the warm chats, each from where it was read, and no others.
func (w *chatWatch) tap() error {
	w.untap()
	for _, id := range slices.Sorted(maps.Keys(w.warm)) {
		one := w.warm[id]
		if w.taps[id].lives() || one.gone() {
			continue
		}
		read := one.glance.Read
		t, err := w.follow(tail.Request{Log: state.LogKey{App: w.App, Conversation: id}, After: one.glance.Offset},
			&tap{heard: func(b *tail.Batch) { w.heard(id, b) }, read: func(seq wire.Seq) { w.cursorMoved(id, seq) }},
			func(at tail.Started) bool { return at.Read > read })
		if err != nil {
			return err
		}
		w.taps[id] = t
	}
	return nil
}

func (w *chatWatch) untap() {
	for id, t := range w.taps {
		if w.warm[id] == nil {
			t.close()
			delete(w.taps, id)
			w.cancel(id)
		}
	}
}
