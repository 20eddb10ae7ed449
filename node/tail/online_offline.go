package tail

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/shard/state"
)

// The leader's hub tracks which users may have come online or gone offline, so that their presence can be stored.

// offlineAfter is how long a user's log must have no subscriber before the user counts as offline. A user therefore
// stays online while switching nodes, or while their node reconnects to a new leader.
const offlineAfter = 3 * time.Second

func isUserLog(log state.LogKey) bool { return log.User != "" && log.Pulse == 0 }

// Move is a possible change of a user's presence. There is true if the user is online.
type Move struct {
	User  state.LogKey
	There bool
}

// Movers is a hub's view of the users who may have come online or gone offline.
type Movers struct{ hub *Hub }

// Movers returns the hub's view of presence changes.
func (h *Hub) Movers() Movers { return Movers{h} }

// Signal returns a channel that is signaled when [Movers.Take] may have new results, and when leadership changes.
func (m Movers) Signal() <-chan struct{} { return m.hub.moves }

func (h *Hub) signalMoves() {
	select {
	case h.moves <- struct{}{}:
	default:
	}
}

func (h *Hub) movedLocked(user state.LogKey) {
	if !h.mu.leading {
		return
	}
	if h.mu.moved == nil {
		h.mu.moved = map[state.LogKey]time.Time{}
	}
	h.mu.moved[user] = time.Now()
	h.signalMoves()
}

// recheckProfilesLocked schedules a presence check for the users whose profile feed has a new entry. That entry may
// come from an earlier leader's presence command, which arrived late and is out of date.
func (h *Hub) recheckProfilesLocked(appended []state.Appended) {
	for i := range appended {
		if log := &appended[i].Log; log.Pulse == state.FeedProfile {
			h.recheckPresenceLocked(state.LogKey{App: log.App, User: log.User})
		}
	}
}

func (h *Hub) recheckPresenceLocked(user state.LogKey) {
	if _, noted := h.mu.moved[user]; !noted {
		h.movedLocked(user)
	}
}

// Doubt makes [Movers.Take] report the given users again. If all is true, it also reports every online user.
func (m Movers) Doubt(users []state.LogKey, all bool) {
	m.hub.mu.Lock()
	defer m.hub.mu.Unlock()
	for _, user := range users {
		m.hub.recheckPresenceLocked(user)
	}
	if !all {
		return
	}
	for log := range m.hub.mu.interests {
		if isUserLog(log) {
			m.hub.recheckPresenceLocked(log)
		}
	}
}

// Since returns when the replica last became the leader.
func (m Movers) Since() time.Time {
	m.hub.mu.Lock()
	defer m.hub.mu.Unlock()
	return m.hub.mu.since
}

// Take returns the possible presence changes since the last call, sorted by app and user. The result waiting is true if
// other users have disconnected too recently to count as offline.
func (m Movers) Take() (moves []Move, waiting bool) {
	m.hub.mu.Lock()
	for user, at := range m.hub.mu.moved {
		if there := m.hub.mu.interests[user] != nil; there || time.Since(at) >= offlineAfter {
			moves = append(moves, Move{user, there})
			delete(m.hub.mu.moved, user)
		}
	}
	if waiting = len(m.hub.mu.moved) > 0; !waiting {
		m.hub.mu.moved = nil // free the memory, since a map never shrinks
	}
	m.hub.mu.Unlock()
	slices.SortFunc(moves, func(a, b Move) int {
		return cmp.Or(cmp.Compare(a.User.App, b.User.App), cmp.Compare(a.User.User, b.User.User))
	})
	return moves, waiting
}
