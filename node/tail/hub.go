package tail

import (
	"cmp"
	"context"
	"errors"
	"hash/maphash"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Stream is one edge's stream to a hub, from either side. Send waits while the
// other side does not read; Close ends waiting Sends and Recvs.
type Stream interface {
	Send(message []byte) error
	Recv() ([]byte, error)
	Close() error
}

// markEvery is how often a hub says how far it has sent everything, when it has
// nothing else to say.
const markEvery = time.Second

// maxFeedBytes bounds what waits for one edge. Beyond it everything that waits
// is dropped, and the edge registers anew.
const maxFeedBytes = 8 << 20

// ErrNotLeading ends the streams of a hub whose replica does not lead.
var ErrNotLeading = errors.New("tail: the replica does not lead")

// Hub sends the new entries of a shard's logs to the edges that subscribe to them. It serves only while
// its replica leads.
//
//  1. An [Edge] registers a subscription. The hub records it first, and then reads from the state
//     whether the user may read the log and where it ends. So nothing falls between this grant and the
//     first push.
//  2. After each commit, the state machine reports what it has appended. The hub encodes each
//     subscribed log's entries once, and adds them to the feed of each edge. Apply never waits for a
//     feed.
//  3. Each feed sends all that is waiting as one numbered message, and at least one a second.
//
// The hub does not confirm its leadership for a grant or a push. If it was deposed, the edge registers
// again at the next leader, whose grant shows what is missing.
type Hub struct {
	access     Access
	feedGrants FeedGrants    // may be nil
	seed       maphash.Seed  // of users' marks
	moves      chan struct{} // some have come or gone

	mu struct {
		sync.Mutex
		leading   bool
		since     time.Time // when that began
		interests map[state.LogKey]*interest
		app       wire.AppID // of the newest interest: most are of one app, and share its name
		feeds     map[*feed]struct{}
		index     uint64
		online    map[wire.AppID]int // in how many user logs there is interest
		visited   map[string]bool    // places that had a stream since Places was called
		wills     keptWills
		early     *earlyChatUpdates // nil unless it has just begun to lead
		scratch   []byte
		moved     map[state.LogKey]time.Time // users who may have come or gone, and when last: online_offline.go
	}
}

// interest is which edges want a log.
type interest struct {
	log      state.LogKey
	feeds    []*feed
	audience *audience // nil unless users have followed a chat room
}

// NewHub makes the hub of a replica, which does not lead yet.
func NewHub(access Access) *Hub {
	h := &Hub{access: access, seed: maphash.MakeSeed(), moves: make(chan struct{}, 1)}
	h.mu.interests = map[state.LogKey]*interest{}
	h.mu.feeds = map[*feed]struct{}{}
	h.mu.online = map[wire.AppID]int{}
	h.mu.visited = map[string]bool{}
	return h
}

// Lead tells the hub that its replica leads and has applied everything up to
// its own term, or that it does not lead any more: then all streams end.
func (h *Hub) Lead(leading bool) {
	h.mu.Lock()
	if leading && !h.mu.leading {
		h.mu.since = time.Now()
		h.keepChatUpdatesLocked()
	}
	h.mu.leading, h.mu.moved = leading, nil
	h.signalMoves()
	var ended []*feed
	if !leading {
		h.mu.early = nil
		for f := range h.mu.feeds {
			ended = append(ended, f)
		}
	}
	h.mu.Unlock()
	for _, f := range ended {
		f.end()
	}
}

// Applied tells the hub what an entry changed. It is called on the goroutine
// of apply, in order, and only moves bytes in memory.
func (h *Hub) Applied(a state.Applied) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.mu.index = a.Index
	h.mu.wills.tidy()
	h.doubtCardsLocked(a.Appended)
	if len(h.mu.interests) == 0 {
		return
	}
	for i := range a.Revoked {
		h.revokeLocked(&a.Revoked[i])
	}
	for i := range a.Tallies {
		h.tellTallyLocked(&a.Tallies[i])
	}
	for first := 0; first < len(a.Appended); {
		log := a.Appended[first].Log
		next := first + 1
		for next < len(a.Appended) && a.Appended[next].Log == log && a.Appended[next].After == a.Appended[next-1].Offset {
			next++
		}
		if feeds := h.feedsLocked(log); len(feeds) > 0 {
			h.tellAppendedLocked(feeds, log, a.Appended[first:next])
		}
		first = next
	}
	h.sendPiecesLocked(a.Pieces) // after the entries, which may have removed a reader
	for i := range a.Cursors {
		h.tellCursorLocked(cursorOf(&a.Cursors[i]))
	}
}

// tellCursorLocked tells a cursor to the edges where it matters: where the other
// members may not know of it, to those that follow the log for its user.
func (h *Hub) tellCursorLocked(c cursor) {
	i := h.mu.interests[c.log]
	if i == nil {
		return
	}
	var record []byte
	user := h.markOf(c.moved.User)
	for _, f := range i.feeds {
		if !c.receipts && !f.logs[i].users.has(user) {
			continue
		}
		if record == nil {
			record = c.append(nil)
		}
		f.add(record)
	}
}

func (h *Hub) markOf(user wire.UserID) uint32 { return uint32(maphash.String(h.seed, string(user))) }

// maxPushBytes is about how large one push may be: it becomes one frame to a
// client, with what the translation adds.
const maxPushBytes = 64 << 10

// tellAppendedLocked encodes a run of one log's entries once, in as many pushes as
// their size wants, and queues them for each edge.
func (h *Hub) tellAppendedLocked(feeds []*feed, log state.LogKey, run []state.Appended) {
	entries, b := make([]encodedEntry, 0, 1), h.mu.scratch[:0] // b has the entries, and then their record
	after := run[0].Offset - 1
	for i := range run {
		begin := len(b)
		b = state.EncodeLogEntry(b, log.Conversation, run[i].Entry)
		entries = append(entries, encodedEntry{run[i].Origin, b[begin:]})
		if len(b) < maxPushBytes && i < len(run)-1 {
			continue
		}
		begin = len(b)
		b = appendPush(b, log, after, entries)
		for _, f := range feeds {
			f.add(b[begin:])
		}
		entries, b, after = entries[:0], b[:0], run[i].Offset
	}
	if cap(b) <= maxIdleBytes {
		h.mu.scratch = b
	}
}

// Signal sends a transient message to the edges that follow the conversation.
// It may be lost.
func (h *Hub) Signal(log state.LogKey, origin kernel.Origin, message *state.Message) {
	record := appendTransient(nil, log, origin, EncodeTransient(nil, message))
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, f := range h.feedsLocked(log) {
		f.add(record)
	}
}

// Interests returns in how many logs there is interest, and of how many edges.
func (h *Hub) Interests() (logs, edges int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.mu.interests), len(h.mu.feeds)
}

// DropNext loses the next message to every edge, as a fault of a test.
func (h *Hub) DropNext() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for f := range h.mu.feeds {
		f.dropNext.Store(true)
	}
}

// Serve feeds one edge until its stream ends, ctx is done or the replica does
// not lead any more. It closes the stream.
func (h *Hub) Serve(ctx context.Context, edge wire.NodeID, place string, stream Stream) error {
	f := &feed{edge: edge, place: place, ready: make(chan struct{}, 1), done: make(chan struct{}), logs: map[*interest]*wanted{}}
	h.mu.Lock()
	if !h.mu.leading {
		h.mu.Unlock()
		return errors.Join(ErrNotLeading, stream.Close())
	}
	h.mu.feeds[f] = struct{}{}
	h.mu.visited[place] = true
	h.mu.Unlock()
	defer h.forget(f)

	var writer sync.WaitGroup
	writer.Go(func() {
		h.write(ctx, f, stream)
		_ = stream.Close() // ends the loop below
	})
	err := h.wishes(f, stream)
	f.end()
	_ = stream.Close()
	writer.Wait()
	return err
}

// wishes takes what the edge registers and drops.
func (h *Hub) wishes(f *feed, stream Stream) error {
	w := &wishing{hub: h, feed: f}
	for {
		message, err := stream.Recv()
		if err != nil {
			return err
		}
		if err := errors.Join(readWishes(message, w), w.failed, w.answerFeeds()); err != nil {
			return err
		}
	}
}

// wishing takes the wishes of one edge.
type wishing struct {
	hub    *Hub
	feed   *feed
	failed error      // what the state could not answer
	feeds  []register // of this message, for answerFeeds
}

func (w *wishing) register(g register) {
	if g.wantsData() && w.hub.feedGrants != nil {
		w.hub.note(w.feed, &g)
		w.feeds = append(w.feeds, g)
		return
	}
	if err := w.hub.register(w.feed, g); err != nil {
		w.failed = err
	}
}

func (w *wishing) drop(log state.LogKey) { w.hub.drop(w.feed, log) }

func (w *wishing) presence(p presence) {
	if p.arrives {
		w.hub.arrive(w.feed, p.log, p.user)
	} else {
		w.hub.leave(w.feed, p.log, p.user)
	}
}

// register notes the interest and only then asks the state, so that whatever
// is appended after the answer's offset is pushed.
func (h *Hub) register(f *feed, g register) error {
	late := mutant.On(mutant.LateInterest) // a planted bug, see package mutant
	if !late {
		h.note(f, &g)
	}
	grant, err := h.access(g.log, g.user)
	if err != nil {
		return err
	}
	if late {
		mutant.Pause()
		h.note(f, &g)
	}
	record := answerOf(g.id, &grant).append(nil)
	h.mu.Lock()
	f.add(record)
	h.mu.Unlock()
	return nil
}

// note notes that an edge wants a log, for a user.
func (h *Hub) note(f *feed, g *register) {
	h.mu.Lock()
	defer h.mu.Unlock()
	i := h.interestLocked(g.log)
	if !slices.Contains(i.feeds, f) {
		i.feeds = append(i.feeds, f)
		f.logs[i] = nil
		if g.log.User == "" {
			f.logs[i] = new(wanted)
		}
		if missed := h.mu.wills.appendTo(nil, func(o state.LogKey) bool { return o == g.log }); len(missed) > 0 {
			f.add(missed)
		}
		if missed := h.mu.early.of(g.log); len(missed) > 0 {
			f.add(missed)
		}
	}
	if w := f.logs[i]; w != nil && g.user != "" {
		w.users.add(h.markOf(g.user))
	}
}

func (h *Hub) interestLocked(log state.LogKey) *interest {
	if i := h.mu.interests[log]; i != nil {
		return i
	}
	if log.App == h.mu.app {
		log.App = h.mu.app
	}
	h.mu.app = log.App
	i := &interest{log: log}
	h.mu.interests[log] = i
	if isUserLog(log) {
		h.mu.online[log.App]++
		h.movedLocked(log)
	}
	return i
}

// feedsLocked returns the feeds of the edges that want a log.
func (h *Hub) feedsLocked(log state.LogKey) []*feed {
	if i := h.mu.interests[log]; i != nil {
		return i.feeds
	}
	return nil
}

// Places returns the places of the edges that tail the shard now, or did at any
// time since the last call: one that comes and goes in between is not missed.
func (h *Hub) Places() map[string]bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	places := h.mu.visited
	h.mu.visited = map[string]bool{}
	for f := range h.mu.feeds {
		places[f.place] = true
	}
	return places
}

func (h *Hub) drop(f *feed, log state.LogKey) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if i := h.mu.interests[log]; i != nil {
		h.dropLocked(f, i)
		delete(f.logs, i)
	}
}

func (h *Hub) dropLocked(f *feed, i *interest) {
	if w := f.logs[i]; w != nil {
		for user := range w.present {
			i.audience.leave(user)
		}
	}
	i.feeds = slices.DeleteFunc(i.feeds, func(o *feed) bool { return o == f })
	if len(i.feeds) > 0 {
		return
	}
	delete(h.mu.interests, i.log)
	if !isUserLog(i.log) {
		return
	}
	h.movedLocked(i.log)
	if h.mu.online[i.log.App]--; h.mu.online[i.log.App] == 0 {
		delete(h.mu.online, i.log.App)
	}
}

func (h *Hub) forget(f *feed) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.mu.feeds, f)
	// The map's order depends on addresses, which a replay of the simulator does not repeat.
	byUser := func(a, b *interest) int {
		return cmp.Or(cmp.Compare(a.log.User, b.log.User), cmp.Compare(a.log.App, b.log.App))
	}
	for _, i := range slices.SortedFunc(maps.Keys(f.logs), byUser) {
		h.dropLocked(f, i)
	}
}

// wanted is for whom an edge wants a log.
type wanted struct {
	users   marks                    // who has asked to follow it there
	present map[wire.UserID]struct{} // who does, where that is counted
}

// feed is what waits for one edge.
type feed struct {
	edge  wire.NodeID
	place string                // this life of the edge
	logs  map[*interest]*wanted // nil: of a user log; guarded by the hub's mu
	ready chan struct{}         // there is something to send

	dropNext atomic.Bool   // a fault for tests: the next message is lost on its way
	done     chan struct{} // closed by end

	mu struct {
		sync.Mutex
		records []byte
		lost    bool
		ended   bool
	}
}

// add queues a record, or drops everything that waits when it is too much.
func (f *feed) add(record []byte) {
	f.mu.Lock()
	if len(f.mu.records)+len(record) > maxFeedBytes {
		f.mu.records, f.mu.lost = nil, true
	} else {
		f.mu.records = append(f.mu.records, record...)
	}
	f.mu.Unlock()
	select {
	case f.ready <- struct{}{}:
	default:
	}
}

func (f *feed) end() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.mu.ended {
		f.mu.ended = true
		close(f.done)
	}
}

// write sends what waits, and a mark each second, until the feed ends or the
// stream fails.
func (h *Hub) write(ctx context.Context, f *feed, stream Stream) {
	marks := time.NewTicker(markEvery)
	defer marks.Stop()
	var buffer []byte
	for number := uint64(1); ; number++ {
		buffer = h.take(f, number, buffer[:0])
		if !f.dropNext.Swap(false) {
			if err := stream.Send(buffer); err != nil {
				return
			}
		}
		if cap(buffer) > maxIdleBytes {
			buffer = nil
		}
		select {
		case <-f.ready:
			marks.Reset(markEvery)
		case <-marks.C:
		case <-f.done:
			return
		case <-ctx.Done():
			return
		}
	}
}

// take makes the feed's next message of all that waits. The hub's lock is held
// so that the message's index is one up to which everything is in it.
func (h *Hub) take(f *feed, number uint64, buffer []byte) []byte {
	h.mu.Lock()
	defer h.mu.Unlock()
	f.mu.Lock()
	defer f.mu.Unlock()
	buffer = head{number: number, index: h.mu.index, lost: f.mu.lost}.append(buffer)
	if f.mu.lost {
		buffer = h.mu.wills.appendTo(buffer, func(log state.LogKey) bool { return slices.Contains(h.feedsLocked(log), f) })
	}
	buffer = append(buffer, f.mu.records...)
	f.mu.records, f.mu.lost = f.mu.records[:0], false
	if cap(f.mu.records) > maxIdleBytes {
		f.mu.records = nil
	}
	return buffer
}

// maxIdleBytes is how large a buffer is kept for the next use.
const maxIdleBytes = 64 << 10
