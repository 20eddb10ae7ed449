package state

import (
	"math"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// RunningCleanup is a [Cleanup] that has not finished.
type RunningCleanup struct {
	App  wire.AppID
	User wire.UserID
	Cleanup

	// Reach is the period to remove. It has no end while the ban lasts, because the user cannot have written anything
	// since. So it also covers writes that arrived late, or were stamped by a clock that was ahead.
	Reach CleanupPeriod
}

func runningCleanup(r kernel.Reader, s kernel.Scope, job *Cleanup) RunningCleanup {
	const validMillis = 60_000 // the caller acts on the result for a while
	running := RunningCleanup{s.App, wire.UserID(s.Root), *job, job.CleanupPeriod}
	if head := loadUserHead(r, s); head.bannedAt(r.Now()+validMillis) && head.Ban.Since <= job.Until {
		running.Reach.Until = math.MaxInt64
	}
	return running
}

// RunningCleanups returns a page of the shard's unfinished cleanups. Pass nil as the cursor for the first page, and next
// for the following one. After the last page, next is nil. The query reads nothing from disk if there is no cleanup.
func (s People) RunningCleanups(cursor []byte, limit int) (page []RunningCleanup, next []byte, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, nil, err
	}
	if next = cursor; next == nil {
		next = kernel.AppendTable(nil, s.Slots().First, tableCleanupRunning)
	}
	for len(page) < limit {
		key, _ := v.NextInTable(next)
		if key == nil {
			return page, nil, v.Close()
		}
		next = append(slices.Clone(key), 0)
		scope, _, err := kernel.SplitKey(key)
		if v.Fail(err); err != nil {
			break
		}
		if job := loadCleanup(v, scope, cleanupCause(key[len(key)-1])); job != nil {
			page = append(page, runningCleanup(v, scope, job))
		}
	}
	return page, next, v.Close()
}

// EverJoined returns a page of the conversations of which a user is or was a member, in the order of their ids.
func (s People) EverJoined(app wire.AppID, user wire.UserID, after wire.ConversationID, limit int) (page []wire.ConversationID, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	scanAfter(v, userScope(app, user).Key(nil, tableMembership), after, func(id wire.ConversationID, _ []byte) bool {
		page = append(page, id)
		return len(page) < limit
	})
	return page, v.Close()
}

// EnteredRooms returns the rooms that a user is in, or has entered or left within the reach of their log, in the order
// of their ids. It leaves out what [People.EverJoined] returns.
func (s People) EnteredRooms(app wire.AppID, user wire.UserID) (rooms []wire.ConversationID, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	scope := userScope(app, user)
	if room := loadRoom(v, scope); room != nil {
		rooms = append(rooms, room.Conversation)
	}
	prefix := scope.Key(nil, tableUserEntry)
	v.Scan(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		e, err := decodeEntryRow(wire.Offset(kernel.LastNumber(key)), value)
		if v.Fail(err); err == nil && (e.Kind == EntryRoomEntered || e.Kind == EntryRoomLeft) {
			rooms = append(rooms, e.Conversation)
		}
		return err == nil
	})
	slices.Sort(rooms)
	rooms = slices.DeleteFunc(slices.Compact(rooms), func(id wire.ConversationID) bool {
		return v.Get(scope.Name(nil, tableMembership, string(id))) != nil
	})
	return rooms, v.Close()
}
