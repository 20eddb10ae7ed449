package tail

import (
	"time"

	"github.com/quorate/quorate/shard/state"
)

// A chat update has no offset, so an edge that registers again cannot detect that it has missed one. A new leader
// therefore keeps its first updates for the edges that have not reconnected yet.
const (
	keepEarlyUpdates    = 3 * time.Second
	maxEarlyUpdateBytes = 4 << 20 // beyond this, such an edge sees an update only once it is stored
)

// earlyChatUpdates holds the encoded records of those updates, in order for each log. A nil pointer keeps nothing.
type earlyChatUpdates struct {
	records map[state.LogKey][]byte
	bytes   int
}

func (e *earlyChatUpdates) hasSpace() bool { return e != nil && e.bytes < maxEarlyUpdateBytes }

func (e *earlyChatUpdates) keep(log state.LogKey, record []byte) {
	if e.hasSpace() {
		e.records[log] = append(e.records[log], record...)
		e.bytes += len(record)
	}
}

func (e *earlyChatUpdates) of(log state.LogKey) []byte {
	if e == nil {
		return nil
	}
	return e.records[log]
}

func (h *Hub) keepChatUpdatesLocked() {
	early := &earlyChatUpdates{records: map[state.LogKey][]byte{}}
	h.mu.early = early
	time.AfterFunc(keepEarlyUpdates, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if h.mu.early == early {
			h.mu.early = nil
		}
	})
}

// KeepsChatUpdates reports whether [Hub.SendChatUpdates] should also be given the updates of logs without subscribers.
func (h *Hub) KeepsChatUpdates() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.mu.early.hasSpace()
}
