package fanout

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// maxBacklogBytes bounds the unpublished chats, and again the unstored ones. Whatever is dropped
	// beyond it still has its mark, and is found by a scan.
	maxBacklogBytes = 16 << 20
	// The most memory that a chat and a member's note take, with the longest ids.
	chatBytes = 640
	noteBytes = 192
	// A change for more members than this counts as one for all.
	maxNamedUsers = 4

	// A conversation publishes a burst at once, and then once in each interval.
	publishBurst    = 10
	publishInterval = 50 * time.Millisecond
)

type chatKey struct {
	app wire.AppID
	id  wire.ConversationID
}

func keyOf(m state.DirtyMark) chatKey { return chatKey{m.App, m.Conversation} }

// backlog is a leader's dirty chats. Each is first unpublished, and then unstored.
type backlog struct {
	changed chan struct{} // capacity 1: there may be something to publish
	filled  chan struct{} // capacity 1: or to store

	mu          sync.Mutex
	unpublished map[chatKey]*state.DirtyChat
	order       []*state.DirtyChat // the same, oldest first
	unstored    map[chatKey]*unstored
	bytes       int       // of the unstored
	repeats     []chatKey // those of them that are to be published again

	// While these differ, the store may have marks that are not here. A change for one member then counts
	// for all, because clearing its mark would also clear that of an unknown change.
	losses, scannedLosses uint64
}

// unstored is a chat whose updates were sent.
type unstored struct {
	mark   state.DirtyMark // the notes cover all changes up to it
	notes  []state.MemberNote
	since  time.Time
	paidAt time.Time // when its publications so far would end, at one for each publishInterval
	failed bool
	repeat bool // it is among the backlog's repeats
}

func (u *unstored) size() int { return chatBytes + len(u.notes)*noteBytes }

func newBacklog() *backlog {
	return &backlog{
		changed: make(chan struct{}, 1), filled: make(chan struct{}, 1),
		unpublished: map[chatKey]*state.DirtyChat{}, unstored: map[chatKey]*unstored{}, losses: 1,
	}
}

func (b *backlog) len() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.unpublished) + len(b.unstored)
}

// add takes changes in the order of the log.
func (b *backlog) add(dirty []state.DirtyChat) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for i := range dirty {
		d := &dirty[i]
		if had := b.unpublished[keyOf(d.DirtyMark)]; had != nil {
			had.Nonce, had.Users = d.Nonce, mergeUsers(had.Users, d.Users)
		} else {
			b.insertLocked(*d)
		}
	}
	tasks.Signal(b.changed)
}

func (b *backlog) insertLocked(d state.DirtyChat) {
	if len(b.order)*chatBytes >= maxBacklogBytes {
		b.losses++
		return
	}
	b.unpublished[keyOf(d.DirtyMark)], b.order = &d, append(b.order, &d)
}

// mergeUsers returns the union of two lists, of which an empty one stands for all members.
func mergeUsers(a, b []wire.UserID) []wire.UserID {
	if len(a) == 0 || len(b) == 0 || len(a)+len(b) > maxNamedUsers {
		return nil
	}
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// lose records that marks were forgotten.
func (b *backlog) lose() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.losses++
	tasks.Signal(b.changed)
}

// needsScan reports whether marks are missing and there is room for them. A scan that begins now repairs so many losses.
// Chats that cannot be stored give way, so that the scan reaches the marks of all others.
func (b *backlog) needsScan() (losses uint64, needed bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.losses == b.scannedLosses {
		return b.losses, false
	}
	if !b.hasScanRoomLocked() {
		b.dropFailedLocked()
	}
	return b.losses, b.hasScanRoomLocked()
}

func (b *backlog) hasScanRoomLocked() bool { return b.bytes+len(b.order)*chatBytes < maxBacklogBytes/2 }

// addScanned takes a page of marks, and with the last page the losses that the scan has repaired.
func (b *backlog) addScanned(marks []state.DirtyMark, repaired uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, m := range marks {
		b.addForAllLocked(m)
	}
	b.scannedLosses = max(b.scannedLosses, repaired)
}

// addForAllLocked has a chat published for all its members.
func (b *backlog) addForAllLocked(m state.DirtyMark) {
	if had := b.unpublished[keyOf(m)]; had != nil {
		had.Users = nil // it keeps its nonce, which may be the newer one
	} else {
		b.insertLocked(state.DirtyChat{DirtyMark: m})
	}
}

// repeat has an unstored chat published again. Only take queues it, because until then a newer mark may be on
// its way to published, and this one would replace it.
func (b *backlog) repeat(key chatKey) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if u := b.unstored[key]; u != nil && !u.repeat {
		u.repeat, b.repeats = true, append(b.repeats, key)
		tasks.Signal(b.changed)
	}
}

func (b *backlog) queueRepeatsLocked() {
	for _, key := range b.repeats {
		if u := b.unstored[key]; u != nil {
			u.repeat = false
			b.addForAllLocked(u.mark)
		}
	}
	b.repeats = nil
}

// take appends the next chats to publish, up to the capacity of batch, and reports whether more work
// waits. Each must be passed to published before the next call.
func (b *backlog) take(batch []state.DirtyChat) (_ []state.DirtyChat, waiting bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.queueRepeatsLocked(); b.bytes > maxBacklogBytes {
		b.dropFailedLocked()
		return batch, true
	}
	limit := time.Now().Add(publishBurst * publishInterval)
	b.order = slices.DeleteFunc(b.order, func(d *state.DirtyChat) bool {
		if len(batch) == cap(batch) {
			return false
		}
		if u := b.unstored[keyOf(d.DirtyMark)]; u != nil && u.paidAt.After(limit) {
			return false
		}
		if b.losses != b.scannedLosses {
			d.Users = nil
		}
		batch = append(batch, *d)
		delete(b.unpublished, keyOf(d.DirtyMark))
		return true
	})
	return batch, len(b.order) > 0 || b.losses != b.scannedLosses
}

// dropFailedLocked makes room, so that one unavailable shard does not stop the updates for all others.
func (b *backlog) dropFailedLocked() {
	maps.DeleteFunc(b.unstored, func(_ chatKey, u *unstored) bool {
		if u.failed {
			b.bytes -= u.size()
			b.losses++
		}
		return u.failed
	})
}

// published keeps what is to be stored of a chat's updates.
func (b *backlog) published(mark state.DirtyMark, updates []state.ChatUpdate) {
	b.mu.Lock()
	defer b.mu.Unlock()
	u, now := b.unstored[keyOf(mark)], time.Now()
	if u == nil {
		u = &unstored{since: now, notes: make([]state.MemberNote, 0, len(updates))}
		b.unstored[keyOf(mark)] = u
		b.bytes += chatBytes
		tasks.Signal(b.filled)
	}
	u.mark, u.paidAt = mark, now.Add(max(u.paidAt.Sub(now), 0)+publishInterval)
	for i := range updates {
		note := updates[i].Note()
		if at := slices.IndexFunc(u.notes, func(n state.MemberNote) bool { return n.User == note.User }); at >= 0 {
			u.notes[at] = note
		} else {
			u.notes = append(u.notes, note)
			b.bytes += noteBytes
		}
	}
}

// copies returns those of some unstored chats.
func (b *backlog) copies(wanted func(*unstored) bool) (chats []unstored) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, u := range b.unstored {
		if wanted(u) {
			chats = append(chats, unstored{mark: u.mark, notes: slices.Clone(u.notes)})
		}
	}
	return chats
}

// stored takes the outcome for such copies, and returns the marks that can be cleared.
func (b *backlog) stored(chats []unstored) (marks []state.DirtyMark) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for i := range chats {
		done := &chats[i]
		u := b.unstored[keyOf(done.mark)]
		if u == nil {
			continue
		}
		if u.failed = done.failed; u.failed {
			continue
		}
		b.bytes -= u.size()
		u.notes = slices.DeleteFunc(u.notes, func(n state.MemberNote) bool { return slices.Contains(done.notes, n) })
		if len(u.notes) > 0 {
			b.bytes, u.since = b.bytes+u.size(), time.Now()
			continue
		}
		marks = append(marks, u.mark)
		delete(b.unstored, keyOf(u.mark))
	}
	return marks
}
