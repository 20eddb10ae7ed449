package tail

import (
	"time"

	"github.com/quorate/quorate/shard/state"
)

// A chat update has no offset, so an edge that registers again does not learn that it has missed one. A new
// leader therefore keeps its first updates for the edges that have yet to find it.
const (
	keepEarlyUpdates    = 3 * time.Second
	maxEarlyUpdateBytes = 4 << 20 // later ones reach such an edge when their rows are stored
)

// earlyChatUpdates holds their records, in order for each log. A nil one keeps nothing.
type earlyChatUpdates struct {
	records map[state.LogKey][]byte
	bytes   int
}

func (e *earlyChatUpdates) hasRoom() bool { return e != nil && e.bytes < maxEarlyUpdateBytes }

func (e *earlyChatUpdates) keep(log state.LogKey, record []byte) {
	if e.hasRoom() {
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

// KeepsChatUpdates reports whether [Hub.SendChatUpdates] also wants the updates of logs without subscribers.
func (h *Hub) KeepsChatUpdates() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.mu.early.hasRoom()
}
