package audit

import (
	"time"

	"github.com/quorate/quorate/shard/state"
)

const (
	// maxBacklog bounds the entries that wait for the shard. Only administration may use the second half.
	maxBacklog = 10_000
	// maxOpen bounds the entries of a class that can still take more requests. Beyond it, requests
	// share one entry for each key and action.
	maxOpen = 10_000
	// overflowAction is the action of the entry that counts requests for which the backlog had no room.
	overflowAction = "audit.overflow"
)

// window has the entries of one class that can still take more requests.
type window struct {
	ends    time.Time
	entries map[state.AuditRequest]*Entry
	targets map[state.AuditRequest]int // how many entries each group of requests has
}

// find returns the entry that a request shares. If there is none, it returns what a new one should say.
func (w *window) find(q state.AuditRequest, p policy) (*Entry, state.AuditRequest) {
	if now := time.Now(); !now.Before(w.ends) {
		*w = window{ends: now.Add(p.window), entries: map[state.AuditRequest]*Entry{}, targets: map[state.AuditRequest]int{}}
	}
	if e := w.entries[q]; e != nil {
		return e, q
	}
	group := groupOf(q)
	switch {
	case len(w.entries) >= maxOpen:
		group.Remote = various
	case w.targets[group] < p.targets:
		return nil, q
	}
	return w.entries[group], group
}

func (w *window) add(e *Entry) {
	w.entries[e.data.AuditRequest] = e
	w.targets[groupOf(e.data.AuditRequest)]++
}

// groupOf returns what a request has in common with those that share its quota of entries.
func groupOf(q state.AuditRequest) state.AuditRequest {
	if q.ActorKind == Unknown {
		return state.AuditRequest{Actor: q.Actor, ActorKind: Unknown, Action: various, Remote: various, Node: q.Node}
	}
	q.Target = various
	return q
}

// entryForLocked returns the entry that counts a request, or nil if the backlog has no room for a new one.
func (r *Recorder) entryForLocked(q state.AuditRequest, p policy) (e *Entry) {
	w := &r.windows[p.class]
	if p.window > 0 {
		if e, q = w.find(q, p); e != nil {
			return e
		}
	}
	if len(r.backlog) >= maxBacklog || len(r.backlog) >= maxBacklog/2 && p.class >= state.AuditCommandLine {
		return nil
	}
	if e = r.newEntryLocked(p.class, q); p.window > 0 {
		w.add(e)
	}
	return e
}

// overflowLocked returns the entry that counts the requests without one.
func (r *Recorder) overflowLocked() *Entry {
	if r.overflow == nil || r.overflow.replicated {
		r.overflow = r.newEntryLocked(state.AuditCommandLine, state.AuditRequest{
			Actor: various, ActorKind: Unknown, Action: overflowAction, Remote: various, Node: string(r.opts.Self),
		})
	}
	return r.overflow
}

func (r *Recorder) newEntryLocked(class state.AuditClass, q state.AuditRequest) *Entry {
	r.serial++
	signal(r.urgent)
	id := state.AuditID{Time: max(r.opts.Wall.Millis(), 0), Serial: r.serial}
	return &Entry{data: state.AuditEntry{Class: class, ID: id, AuditRequest: q}, stored: make(chan struct{})}
}
