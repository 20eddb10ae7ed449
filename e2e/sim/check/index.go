package check

import (
	"slices"
	"time"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// index holds a history, lookup tables over it, and the violations found so far.
type index struct {
	h             *history.History
	conversations map[wire.ConversationID]*conversation
	order         []*conversation // in order of first appearance
	bodies        map[string]*send
	sends         []*send        // in the order in which their first attempts were recorded
	edits         map[string]int // event index of each edit, by new message body
	final         int            // the first event of the final phase; len(h.Events) if there is none
	found         []Violation
	counts        map[string]int

	maxSteps int // step limit for the linearizability search of one register
}

// conversation holds the events and the replicas' logs of one conversation.
type conversation struct {
	id          wire.ConversationID
	kind        string // "basic", "unique", "room", "temporary"; "" if unknown
	events      []int  // indexes into History.Events
	logs        []replicaLog
	log         *history.Log // the longest of logs; nil if no replica has one
	spans       map[wire.UserID][]span
	cachedUsers []wire.UserID   // cached result of users
	earliest    []time.Duration // by offset, the earliest time at which the entry can have existed
}

// replicaLog is one replica's copy of a conversation.
type replicaLog struct {
	node wire.NodeID
	log  *history.Log
}

// span is one period of membership, from the entry that added the user to the entry that removed them.
type span struct{ from, to wire.Offset } // to is 0 while the user is still a member

// send is a message that a client tried to send, possibly several times with the same idempotency key.
type send struct {
	conversation *conversation
	body         string
	user         wire.UserID
	tries        []int // event indexes
	first        time.Duration
	acked        int // event index of the first success, or -1
	refused      int // event index of the last refusal, or -1
	unknown      bool
}

func newIndex(h *history.History) *index {
	x := &index{
		h: h, conversations: map[wire.ConversationID]*conversation{}, bodies: map[string]*send{}, edits: map[string]int{},
		final: len(h.Events), counts: map[string]int{}, maxSteps: maxSteps,
	}
	for i := range h.Events {
		x.addEvent(i, &h.Events[i])
	}
	for i := range h.Replicas {
		r := &h.Replicas[i]
		for j := range r.Conversations {
			x.addLog(r.Node, &r.Conversations[j])
		}
	}
	for _, t := range x.order {
		t.spans = spansOf(t.log)
		t.earliest = x.earliestTimes(t.log)
	}
	return x
}

func (x *index) conversation(id wire.ConversationID) *conversation {
	t := x.conversations[id]
	if t == nil {
		t = &conversation{id: id}
		x.conversations[id] = t
		x.order = append(x.order, t)
	}
	return t
}

func (x *index) addEvent(i int, e *history.Event) {
	if e.Op == history.OpPhase && e.Text == history.PhaseFinal {
		x.final = min(x.final, i)
	}
	if e.Conversation == "" {
		return
	}
	t := x.conversation(e.Conversation)
	t.events = append(t.events, i)
	switch e.Op {
	case history.OpCreate:
		if e.Outcome == history.OK || t.kind == "" {
			t.kind = e.Text
		}
	case history.OpSend:
		x.addSend(i, e, t)
	case history.OpEdit:
		x.edits[e.Message.Body] = i
	default: // other events need no further indexing
	}
}

func (x *index) addSend(i int, e *history.Event, t *conversation) {
	s := x.bodies[e.Message.Body]
	if s == nil {
		s = &send{conversation: t, body: e.Message.Body, user: e.User, first: e.At, acked: -1, refused: -1}
		x.bodies[s.body] = s
		x.sends = append(x.sends, s)
	}
	s.tries = append(s.tries, i)
	s.first = min(s.first, e.At)
	switch e.Outcome {
	case history.OK:
		if s.acked < 0 {
			s.acked = i
		}
	case history.Refused:
		s.refused = i
	case history.Unknown:
		s.unknown = true
	}
}

func (x *index) addLog(node wire.NodeID, l *history.Log) {
	t := x.conversation(l.Conversation)
	t.logs = append(t.logs, replicaLog{node: node, log: l})
	if t.log == nil || l.LastOffset > t.log.LastOffset {
		t.log = l
	}
	if t.kind == "" {
		t.kind = l.Kind
	}
}

// hasMembers reports whether only members may see the conversation.
func (t *conversation) hasMembers() bool { return t.kind != "room" }

// spansOf derives each user's periods of membership from a log.
func spansOf(l *history.Log) map[wire.UserID][]span {
	spans := map[wire.UserID][]span{}
	if l == nil {
		return spans
	}
	end := func(u wire.UserID, at wire.Offset) {
		if s := spans[u]; len(s) > 0 && s[len(s)-1].to == 0 {
			s[len(s)-1].to = at
		}
	}
	for i := range l.Entries {
		e := &l.Entries[i]
		switch e.Kind {
		case history.EntryAdded:
			for _, u := range e.Users {
				end(u, e.Offset)
				spans[u] = append(spans[u], span{from: e.Offset})
			}
		case history.EntryRemoved:
			for _, u := range e.Users {
				end(u, e.Offset)
			}
		case history.EntryDestroyed:
			for u := range spans {
				end(u, e.Offset)
			}
		default: // does not affect membership
		}
	}
	return spans
}

// earliestTimes returns, for each offset of a log, a lower bound on the time at which the entry was written. An entry
// cannot be older than the first send attempt of any message at or before its offset.
func (x *index) earliestTimes(l *history.Log) []time.Duration {
	if l == nil {
		return nil
	}
	began := make([]time.Duration, len(l.Entries)+1)
	var latest time.Duration
	for i := range l.Entries {
		if e := &l.Entries[i]; e.Kind == history.EntryMessage && e.Message != nil {
			if s := x.bodies[e.Message.Body]; s != nil {
				latest = max(latest, s.first)
			}
		}
		began[i+1] = latest
	}
	return began
}

// memberAt reports whether the user is a member after the entry at the given offset.
func (t *conversation) memberAt(u wire.UserID, at wire.Offset) bool {
	for _, s := range t.spans[u] {
		if s.from <= at && (s.to == 0 || at < s.to) {
			return true
		}
	}
	return false
}

// shownTo reports whether an entry is visible to member u.
func shownTo(e *history.Entry, u wire.UserID) bool {
	return e.Message == nil || messageFor(e.Message, u)
}

// messageFor reports whether a message is visible to member u. A targeted message is visible only to its sender and its
// targets.
func messageFor(m *history.Message, u wire.UserID) bool {
	return len(m.Targets) == 0 || m.From == u || slices.Contains(m.Targets, u)
}
