package tail

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/bin"
)

// ChatUpdate is a change to a small conversation that is not yet in the member's stored chat list. It is sent to the
// subscribers of the member's [state.FeedChats] feed, but has no offset in that feed. If it is lost, the client finds
// out when the change is stored and gets a feed entry. All sinks share one value and must not modify it.
type ChatUpdate struct {
	state.ChatUpdate
	Stored state.StoredChat
	Size   int // encoded size in bytes
}

// ChatUpdateSink is a sink that accepts chat updates.
type ChatUpdateSink interface {
	// DeliverChatUpdate queues an update, or drops it.
	DeliverChatUpdate(u *ChatUpdate)
}

// EncodedChatUpdate is the form of a [ChatUpdate] that is passed to the hub.
type EncodedChatUpdate struct {
	Log    state.LogKey
	Update []byte // encoded by [state.AppendPeerValue]
	Stored *state.StoredChat
}

// HasSubscribers reports whether some edge follows a log.
func (h *Hub) HasSubscribers(log state.LogKey) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.mu.interests[log] != nil
}

// SendChatUpdates queues updates for the edges that follow their logs, in one message for each edge.
func (h *Hub) SendChatUpdates(updates []EncodedChatUpdate) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for i := range updates {
		u := &updates[i]
		h.mu.scratch = appendChatUpdate(h.mu.scratch[:0], u)
		h.mu.early.keep(u.Log, h.mu.scratch)
		for _, f := range h.feedsLocked(u.Log) {
			f.add(h.mu.scratch)
		}
	}
}

func appendChatUpdate(b []byte, u *EncodedChatUpdate) []byte {
	b = bin.AppendString(appendLog(append(b, recordChat), u.Log), u.Update)
	return prefixLength(state.AppendPeerValue(b, u.Stored), len(b))
}

// prefixLength inserts the length of b[from:] before it, which gives the format of [bin.AppendString].
func prefixLength(b []byte, from int) []byte {
	var length [binary.MaxVarintLen64]byte
	return slices.Insert(b, from, bin.AppendUvarint(length[:0], uint64(len(b)-from))...)
}

func readChatUpdate(r *bin.Reader, to receiver) {
	log, update, stored := readLog(r), r.Bytes(), r.Bytes()
	u := &ChatUpdate{Size: len(update) + len(stored)}
	if err := errors.Join(r.Err(), state.DecodePeerValue(update, &u.ChatUpdate), state.DecodePeerValue(stored, &u.Stored)); err != nil {
		r.Fail(err)
		return
	}
	to.chatUpdated(log, u)
}

// chatUpdated delivers an update even to subscriptions that are not granted yet. That is safe because the
// conversation's shard has built the update for this user.
func (l *lockedTail) chatUpdated(log state.LogKey, u *ChatUpdate) {
	f := l.logs[log]
	if f == nil {
		return
	}
	for _, sub := range f.subs {
		if sink, ok := sub.set.sink.(ChatUpdateSink); ok && sub.set.user == u.User {
			sink.DeliverChatUpdate(u)
		}
	}
}
