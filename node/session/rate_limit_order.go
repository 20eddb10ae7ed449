package session

import (
	"maps"
	"time"
)

// maxHolds bounds the holds of a session. Beyond it, commands can overtake a refused one.
const maxHolds = 256

// Holds keeps a client's commands in order when a rate limit or overload refuses one of them. Clients send commands
// without waiting, so a later one could fit the limit before the refused one is retried. A lane is the scope of the
// client's command numbers: a conversation, or "" for the user.
//
// Only the goroutine that calls Backend.Do may use it. The zero value holds nothing.
type Holds struct{ lanes map[string]hold }

type hold struct {
	highest uint64 // the highest number that was refused; a command up to it is a retry
	until   time.Time
}

// Empty reports whether no lane is held.
func (h *Holds) Empty() bool { return len(h.lanes) == 0 }

// HasRoom reports whether one more lane can be held.
func (h *Holds) HasRoom() bool {
	if len(h.lanes) >= maxHolds {
		now := time.Now()
		maps.DeleteFunc(h.lanes, func(_ string, held hold) bool { return !now.Before(held.until) })
	}
	return len(h.lanes) < maxHolds
}

// Hold records that command n of a lane was refused, and holds later commands for wait.
func (h *Holds) Hold(lane string, n uint64, wait time.Duration) {
	if h.lanes == nil {
		h.lanes = map[string]hold{}
	}
	room := h.HasRoom()
	if before, known := h.lanes[lane]; known || room {
		h.lanes[lane] = hold{max(n, before.highest), time.Now().Add(wait)}
	}
}

// Behind returns how long command n must wait behind a refused one, or 0. A retry ends the
// hold, because clients retry their oldest command first.
func (h *Holds) Behind(lane string, n uint64) time.Duration {
	held := h.lanes[lane]
	wait := time.Until(held.until)
	if n <= held.highest || wait <= 0 {
		delete(h.lanes, lane)
		return 0
	}
	h.lanes[lane] = hold{n, held.until}
	return wait
}

// Extend prolongs all holds by pause, a period in which the node did not read from the client.
func (h *Holds) Extend(pause time.Duration) {
	for lane, held := range h.lanes {
		h.lanes[lane] = hold{held.highest, held.until.Add(pause)}
	}
}

// ExtendHolds is [Holds.Extend] for all holds of the session.
func (s *Session) ExtendHolds(pause time.Duration) {
	s.Holds.Extend(pause)
	s.Shed.Extend(pause)
}
