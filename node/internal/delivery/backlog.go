package delivery

import (
	"slices"
	"sync"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// maxEvents is how many entries of an app a backlog knows, of a shard. Behind them the
// dispatcher looks into all conversations.
const maxEvents = 50_000

// event says that a conversation had an entry.
type event struct {
	index  uint64 // of the entry of the raft log
	stamp  int64
	id     wire.ConversationID
	before wire.Offset
	offset wire.Offset
	gone   *state.Entry // the conversation was destroyed by this one, and its log cannot be read any more
}

// backlog is what the conversations of an app had lately, in the order of the raft log.
type backlog struct {
	mu      sync.Mutex
	from    uint64 // it has everything after this entry
	begun   uint64 // where it was at first, and when
	stamp   int64
	reloads uint64 // of the rows that it is about
	events  []event
}

// add adds something that an entry of the raft log has appended.
func (b *backlog) add(a *state.Applied, e *state.Appended, reloads uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.followLocked(reloads, a.Index-1, a.Stamp)
	had := event{index: a.Index, stamp: a.Stamp, id: e.Log.Conversation, before: e.After, offset: e.Offset}
	if e.Entry != nil && e.Entry.Kind == state.EntryDestroyed {
		had.gone = e.Entry
	}
	b.events = append(b.events, had)
	if over := len(b.events) - maxEvents; over > 0 {
		b.forget(b.events[over+maxEvents/4].index) // some more, so that it is not always full
	}
}

// follow begins, or begins anew if the rows were replaced since: what they had then, it
// does not know.
func (b *backlog) follow(reloads, applied uint64, stamp int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.followLocked(reloads, applied, stamp)
}

func (b *backlog) followLocked(reloads, applied uint64, stamp int64) {
	if b.reloads != reloads {
		b.reloads, b.from, b.events = reloads, applied, nil
		b.begun, b.stamp = applied, stamp
	}
}

// beginning returns where it began.
func (b *backlog) beginning() (applied uint64, stamp int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.begun, b.stamp
}

// forget drops the events up to an entry.
func (b *backlog) forget(upto uint64) {
	n, _ := slices.BinarySearchFunc(b.events, upto+1, func(e event, index uint64) int {
		return int(int64(e.index - index))
	})
	b.events = slices.Delete(b.events, 0, n)
	b.from = max(b.from, upto)
}

// told says that the events up to an entry are wanted by nobody any more.
func (b *backlog) told(upto uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.events) > 0 && b.events[0].index <= upto {
		b.forget(upto)
	}
}

// after returns events after an entry, whole entries, some more than limit if the last one
// has many. False: it does not know that far back.
func (b *backlog) after(index uint64, limit int, reloads uint64) ([]event, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.reloads != reloads || index < b.from {
		return nil, false
	}
	first, _ := slices.BinarySearchFunc(b.events, index+1, func(e event, index uint64) int {
		return int(int64(e.index - index))
	})
	last := min(first+limit, len(b.events))
	for last > first && last < len(b.events) && b.events[last].index == b.events[last-1].index {
		last++
	}
	return slices.Clone(b.events[first:last]), true
}
