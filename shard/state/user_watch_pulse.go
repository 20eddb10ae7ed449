package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Pulse names a log of a user that keeps no entries: it only tells nodes that something is to be
// read again. Its offsets grow, so who follows it knows when they have missed one.
type Pulse uint8

// The pulses.
const (
	PulseCard  Pulse = 1 // profile, presence or contacts
	PulseChats Pulse = 2 // the entry's Conversation in the list of chats; none: all of them
	PulseEnd   Pulse = 3
)

// pulse counts a change, and tells the hook. A count begins at the time, and lies behind what its
// slot has skipped: so it does not go back when rows are erased or lost.
func pulse(t *txn, s kernel.Scope, which Pulse, count *uint64, about wire.ConversationID) {
	if *count == 0 {
		*count = t.Monotonic()
	}
	*count++
	if t.told != nil {
		e := &Entry{Kind: EntryPulse, Offset: beginOf(t, s.Slot) + wire.Offset(*count), Stamp: t.Stamp, Conversation: about}
		log := LogKey{App: s.App, User: wire.UserID(s.Root), Pulse: which}
		t.told.Appended = append(t.told.Appended, Appended{Log: log, After: e.Offset - 1, Offset: e.Offset, Entry: e})
	}
}

// pulsePosition is where a pulse stands.
func pulsePosition(r kernel.Reader, k LogKey) Position {
	s := k.scope()
	last := beginOf(r, s.Slot)
	if k.Pulse == PulseCard {
		last += wire.Offset(loadCard(r, s).Pulse)
	} else {
		d, _ := loadDesk(r, s)
		last += wire.Offset(d.Pulse)
	}
	return Position{Last: last, Floor: last}
}

// pulseErased tells the watchers of a user's card that it is about to be deleted. It writes nothing.
func pulseErased(t *txn, s kernel.Scope) {
	if card := loadCard(t, s); card.Pulse != 0 {
		pulse(t, s, PulseCard, &card.Pulse, "")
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
