package tail

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/shard/state"
)

// A leader's hub notes who may have come or gone, so that it can be written down.

// goneAfter is how long nobody must have followed a user's log before they count as gone: who
// changes nodes, or whose node finds a new leader, stays.
const goneAfter = 3 * time.Second

func isUserLog(log state.LogKey) bool { return log.User != "" && log.Pulse == 0 }

// Move says whether a user is there.
type Move struct {
	User  state.LogKey
	There bool
}

// Movers is a hub's view of the users who may have come online or gone offline.
type Movers struct{ hub *Hub }

// Movers returns that view.
func (h *Hub) Movers() Movers { return Movers{h} }

// Signal has something whenever [Movers.Take] may have, and when the replica begins to lead.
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

// doubtCardsLocked has users looked at again whose presence may just have been written: a
// command of an earlier leader can come late, and be wrong by then.
func (h *Hub) doubtCardsLocked(appended []state.Appended) {
	for i := range appended {
		if log := &appended[i].Log; log.Pulse == state.FeedProfile {
			h.doubtLocked(state.LogKey{App: log.App, User: log.User})
		}
	}
}

func (h *Hub) doubtLocked(user state.LogKey) {
	if _, noted := h.mu.moved[user]; !noted {
		h.movedLocked(user)
	}
}

// Doubt has users told again, and with all also everybody who is there.
func (m Movers) Doubt(users []state.LogKey, all bool) {
	m.hub.mu.Lock()
	defer m.hub.mu.Unlock()
	for _, user := range users {
		m.hub.doubtLocked(user)
	}
	if !all {
		return
	}
	for log := range m.hub.mu.interests {
		if isUserLog(log) {
			m.hub.doubtLocked(log)
		}
	}
}

// Since returns since when the replica leads, or did last.
func (m Movers) Since() time.Time {
	m.hub.mu.Lock()
	defer m.hub.mu.Unlock()
	return m.hub.mu.since
}

// Take returns, in order, who may have come or gone since the last call. Waiting says that
// others have not been away for long enough yet.
func (m Movers) Take() (moves []Move, waiting bool) {
	m.hub.mu.Lock()
	for user, at := range m.hub.mu.moved {
		if there := m.hub.mu.interests[user] != nil; there || time.Since(at) >= goneAfter {
			moves = append(moves, Move{user, there})
			delete(m.hub.mu.moved, user)
		}
	}
	if waiting = len(m.hub.mu.moved) > 0; !waiting {
		m.hub.mu.moved = nil // a map keeps the room that a crowd has taken
	}
	m.hub.mu.Unlock()
	slices.SortFunc(moves, func(a, b Move) int {
		return cmp.Or(cmp.Compare(a.User.App, b.User.App), cmp.Compare(a.User.User, b.User.User))
	})
	return moves, waiting
}
