package push

import (
	"maps"
	"slices"
	"sync"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/wire"
)

const (
	// maxTracked is how many notifications of an app are remembered. Beyond it a conversation's are
	// forgotten, and stay on their devices.
	maxTracked = 200_000
	// maxShown is how many of them for one device and conversation, the last ones. Phones keep no
	// more, and their ids fit into one payload.
	maxShown = 100
)

// screens remembers which notifications devices show, until their messages are no longer unread.
// It is in memory only: a write for each notification would cost more than one that stays.
type screens struct {
	changed chan struct{} // signalled when there may be something to withdraw

	mu      sync.Mutex
	shown   map[wire.ConversationID]map[wire.UserID][]shown
	count   int                          // of notifications in shown
	suspect map[wire.ConversationID]bool // conversations to be compared with the state
	due     map[reader][]shown           // to be withdrawn
	queued  int                          // notifications in due
}

type reader struct {
	conversation wire.ConversationID
	user         wire.UserID
}

// shown is a notification on one device. It holds nothing of the message's text.
type shown struct {
	seq     wire.Seq
	id, row string // of the notification, and of the device
	group   string
	badge   string // the name of the total that the badge shows; empty: none
	route   route

	inThread bool // the conversation's read cursor does not cover it
	streamed bool // the cursor may have passed it before it was complete
}

func newScreens() *screens {
	return &screens{
		changed: make(chan struct{}, 1), shown: map[wire.ConversationID]map[wire.UserID][]shown{},
		suspect: map[wire.ConversationID]bool{}, due: map[reader][]shown{},
	}
}

// show notes that a device was sent the notification of a message.
func (s *screens) show(e *errand, d *device) {
	one := shown{seq: e.seq, id: e.id, row: d.row.ID, group: e.group, badge: e.content.total(d.kind), route: e.content.route, inThread: e.inThread, streamed: e.streamed}
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, users := range s.shown {
		if s.count < maxTracked {
			break
		}
		for _, all := range users {
			s.count -= len(all)
		}
		delete(s.shown, id)
	}
	if s.shown[e.at.conversation] == nil {
		s.shown[e.at.conversation] = map[wire.UserID][]shown{}
	}
	users := s.shown[e.at.conversation]
	had, kept := len(users[d.user]), 0
	all := slices.DeleteFunc(users[d.user], func(n shown) bool { return n.row == one.row && n.id == one.id })
	all = append(all, one)
	for i, n := range slices.Backward(all) {
		if n.row == one.row {
			if kept++; kept > maxShown {
				all = slices.Delete(all, i, i+1)
			}
		}
	}
	users[d.user], s.count = all, s.count+len(all)-had
}

// doubt has a conversation's notifications compared with the state.
func (s *screens) doubt(id wire.ConversationID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.shown[id] != nil {
		s.suspect[id] = true
		tasks.Signal(s.changed)
	}
}

// doubtAll has all notifications compared with the state.
func (s *screens) doubtAll() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id := range s.shown {
		s.suspect[id] = true
	}
	tasks.Signal(s.changed)
}

// takeSuspects returns the conversations that were doubted since the last call.
func (s *screens) takeSuspects() []wire.ConversationID {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer clear(s.suspect)
	return slices.Collect(maps.Keys(s.suspect))
}

// messages returns which messages of a conversation each user is shown.
func (s *screens) messages(id wire.ConversationID) map[wire.UserID][]wire.Seq {
	s.mu.Lock()
	defer s.mu.Unlock()
	of := map[wire.UserID][]wire.Seq{}
	for user, all := range s.shown[id] {
		for i := range all {
			of[user] = append(of[user], all[i].seq)
		}
	}
	return of
}

// expire queues a reader's notifications of some messages for withdrawal.
func (s *screens) expire(r reader, over func(shown) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	users := s.shown[r.conversation]
	var gone []shown
	left := slices.DeleteFunc(users[r.user], func(n shown) bool {
		if !over(n) {
			return false
		}
		gone = append(gone, n)
		return true
	})
	if len(gone) == 0 {
		return
	}
	if users[r.user], s.count = left, s.count-len(gone); len(left) == 0 {
		delete(users, r.user)
	}
	if len(users) == 0 {
		delete(s.shown, r.conversation)
	}
	if s.queued < maxTracked { // else they stay
		s.due[r], s.queued = append(s.due[r], gone...), s.queued+len(gone)
		tasks.Signal(s.changed)
	}
}

// takeDue returns what was queued for withdrawal since the last call.
func (s *screens) takeDue() map[reader][]shown {
	s.mu.Lock()
	defer s.mu.Unlock()
	due := s.due
	s.due, s.queued = map[reader][]shown{}, 0
	return due
}
