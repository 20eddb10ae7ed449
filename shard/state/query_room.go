package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// RoomState is the shared state of a live room or a group: its attributes (key-value pairs), its counters, and its
// settings.
type RoomState struct {
	Offset     wire.Offset // the log's last offset; later entries update this state
	Attributes []Extension // sorted by key
	Counters   map[string]int64
	Budget     uint32 // the most messages a second; 0: no limit
	Writers    Who    // who may change attributes and counters
}

// RoomState returns the room's state to anybody who may read the conversation.
func (s *Queries) RoomState(r Reader) (room RoomState, _ error) {
	err := s.read(r, func(c conversationView, a *Access) kernel.Refusal {
		settings, counters := loadRoomSettings(c.v, c.conversation), loadCounters(c.v, c.conversation)
		if !settings.HasWriters {
			settings.Writers = a.Policy.Who(MayChange)
		}
		room = RoomState{a.Last, loadAttributes(c.v, c.conversation), counters.Counters.byKey(), settings.Budget, settings.Writers}
		return kernel.None
	})
	return room, err
}

// RoomAccess is one user's permissions and limits in a room.
type RoomAccess struct {
	IsRoom  bool
	MayMark bool   // they may put marks (the app's own labels) on other viewers
	Budget  uint32 // the room's limit of messages a second; 0: no limit applies to them
}

// RoomAccess returns the reader's permissions and limits. It refuses a user who may not read the conversation.
func (s *Queries) RoomAccess(r Reader) (room RoomAccess, _ error) {
	err := s.read(r, func(c conversationView, a *Access) kernel.Refusal {
		room = RoomAccess{IsRoom: a.Policy.Preset == PresetRoom, MayMark: c.permitted(r.User, MayAppoint) == kernel.None}
		if c.isSubjectToBudget(r.User) {
			room.Budget = loadRoomSettings(c.v, c.conversation).Budget
		}
		return kernel.None
	})
	return room, err
}
