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
	// maxBacklogBytes bounds the unpublished chats and, separately, the unstored ones. A chat that is dropped at this
	// limit keeps its dirty mark, so a later scan finds it.
	maxBacklogBytes = 16 << 20
	// The maximum memory use of a chat and of a member's note, assuming the longest ids.
	chatBytes = 640
	noteBytes = 192
	// A change that affects more members than this is treated as affecting all members.
	maxNamedUsers = 4

	// A conversation may publish publishBurst times without delay, and then once per publishInterval.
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
	filled  chan struct{} // capacity 1: there may be something to store

	mu          sync.Mutex
	unpublished map[chatKey]*state.DirtyChat
	order       []*state.DirtyChat // the unpublished chats, oldest first
	unstored    map[chatKey]*unstored
	bytes       int       // memory use of the unstored chats
	repeats     []chatKey // unstored chats to publish again

	// While these counts differ, the store may have marks that the backlog lacks. A change for one member is then
	// published for all members, because clearing its mark would also clear the mark of an unknown change.
	losses, scannedLosses uint64
}

// unstored is a chat whose updates are published but not stored yet.
type unstored struct {
	mark      state.DirtyMark // the notes cover all changes up to this mark
	notes     []state.MemberNote
	since     time.Time
	rateClock time.Time // rate limit state: each publication moves it forward by publishInterval
	failed    bool
	repeat    bool // the chat is in backlog.repeats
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

// add queues changed chats for publishing. It must be called in Raft log order.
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

// mergeUsers returns the union of two lists. An empty list stands for all members.
func mergeUsers(a, b []wire.UserID) []wire.UserID {
	if len(a) == 0 || len(b) == 0 || len(a)+len(b) > maxNamedUsers {
		return nil
	}
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// lose records that the backlog has lost track of some marks, which triggers a scan.
func (b *backlog) lose() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.losses++
	tasks.Signal(b.changed)
}

// needsScan reports whether marks are missing and the backlog has space for them. It also returns the loss count that a
// scan starting now would repair. If space is short, it drops the chats that failed to be stored, so that the scan
// reaches the marks of all others.
func (b *backlog) needsScan() (losses uint64, needed bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.losses == b.scannedLosses {
		return b.losses, false
	}
	if !b.hasScanSpaceLocked() {
		b.dropFailedLocked()
	}
	return b.losses, b.hasScanSpaceLocked()
}

func (b *backlog) hasScanSpaceLocked() bool {
	return b.bytes+len(b.order)*chatBytes < maxBacklogBytes/2
}

// addScanned queues a page of scanned marks. With the last page, repaired is the loss count that the scan has repaired.
// Otherwise it is 0.
func (b *backlog) addScanned(marks []state.DirtyMark, repaired uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, m := range marks {
		b.addForAllLocked(m)
	}
	b.scannedLosses = max(b.scannedLosses, repaired)
}

// addForAllLocked queues a chat to be published to all its members.
func (b *backlog) addForAllLocked(m state.DirtyMark) {
	if had := b.unpublished[keyOf(m)]; had != nil {
		had.Users = nil // it keeps its nonce, which may be the newer one
	} else {
		b.insertLocked(state.DirtyChat{DirtyMark: m})
	}
}

// repeat requests that an unstored chat is published again. The chat is queued only in the next call of take. Until
// then, the publisher may be about to pass a newer mark to published, and the older mark would replace it.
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

// take appends the next chats to publish, up to the capacity of batch, and reports whether more work is waiting. Each
// chat must be passed to published before the next call.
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
		if u := b.unstored[keyOf(d.DirtyMark)]; u != nil && u.rateClock.After(limit) {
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

// dropFailedLocked drops the chats that failed to be stored, so that one unavailable shard does not fill the backlog
// and stop the updates for all others.
func (b *backlog) dropFailedLocked() {
	maps.DeleteFunc(b.unstored, func(_ chatKey, u *unstored) bool {
		if u.failed {
			b.bytes -= u.size()
			b.losses++
		}
		return u.failed
	})
}

// published records the notes of a chat's published updates, to be stored later.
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
	u.mark, u.rateClock = mark, now.Add(max(u.rateClock.Sub(now), 0)+publishInterval)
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

// copies returns copies of the unstored chats that match wanted.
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

// stored records the outcome of storing chats that copies returned. It returns the marks that can be cleared.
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
