package state

import (
	"cmp"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// ChangeFeed names a log of a user that stores no entries, and only notifies nodes of changes.
// Its offsets grow, so a subscriber knows when it has missed one.
type ChangeFeed uint8

// The change feeds.
const (
	FeedProfile ChangeFeed = 1 // profile, presence or contacts
	FeedChats   ChangeFeed = 2 // the entry's Conversation in the chat list; none: all of them
	FeedEnd     ChangeFeed = 3
)

// feedData is what an entry of a change feed carries between nodes.
type feedData struct{ *Entry }

func (d feedData) fields(f *form) {
	maybe(f, &d.List)
	if f.flag(d.Face != nil) {
		if f.in != nil {
			d.Face = new(Face)
		}
		f.of(&d.Face.Name, &d.Face.Avatar)
	}
	if c := d.List; c != nil && f.hasTail(c.Nested != NestedUnread{} || c.Totals.hasNested()) {
		f.of(&c.Nested, &c.Totals.Threads, &c.Totals.Topics)
	}
}

// nextChange returns the number of a feed's next change. Numbers begin at the time, so they do not
// go back when rows are erased.
func nextChange(t *txn, last uint64) uint64 { return cmp.Or(last, t.Monotonic()) + 1 }

// notifyFeed counts a change, and reports its entry. The offset includes what the slot has skipped after a loss.
func notifyFeed(t *txn, s kernel.Scope, feed ChangeFeed, count *uint64, e *Entry) {
	if *count = nextChange(t, *count); t.told != nil {
		e.Kind, e.Offset, e.Stamp = EntryPulse, beginOf(t, s.Slot)+wire.Offset(*count), t.Stamp
		log := LogKey{App: s.App, User: wire.UserID(s.Root), Pulse: feed}
		t.told.Appended = append(t.told.Appended, Appended{Log: log, After: e.Offset - 1, Offset: e.Offset, Entry: e})
	}
}

// feedPosition is where a change feed ends.
func feedPosition(r kernel.Reader, k LogKey) Position {
	s := k.scope()
	last := beginOf(r, s.Slot)
	if k.Pulse == FeedProfile {
		last += wire.Offset(loadCard(r, s).Pulse)
	} else {
		d, _ := loadChatList(r, s)
		last += wire.Offset(d.Changes)
	}
	return Position{Last: last, Floor: last}
}

// ProfileFeed is where a user's [FeedProfile] ends, and their name and avatar at that point.
type ProfileFeed struct {
	Last wire.Offset
	Face Face
}

// ProfileFeeds returns the ends of some profile feeds.
func (s People) ProfileFeeds(logs []LogKey) ([]ProfileFeed, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	all := make([]ProfileFeed, len(logs))
	for i, k := range logs {
		sc := k.scope()
		card := loadCard(v, sc)
		all[i] = ProfileFeed{beginOf(v, sc.Slot) + wire.Offset(card.Pulse), card.Face}
	}
	return all, v.Close()
}

// notifyProfileErased tells the watchers of a user's card that it is about to be deleted. It writes nothing.
func notifyProfileErased(t *txn, s kernel.Scope) {
	if card := loadCard(t, s); card.Pulse != 0 {
		notifyFeed(t, s, FeedProfile, &card.Pulse, &Entry{})
	}
}

// tellContactErased tells a user, and those who watch them, that one of their contacts was erased.
func tellContactErased(t *txn, app wire.AppID, id wire.UserID) {
	if t.AtLevel(11) {
		u := t.user(app, id)
		changeCard(t, u.scope, func(*Card) {})
		u.tell(t, &Entry{Kind: EntryContact, Users: []wire.UserID{Erased}})
	}
}
