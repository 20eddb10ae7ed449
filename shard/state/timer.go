package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
)

// The timer kinds of conversations and users; the kernel has its own. Each timer holds the key of a row. The comments
// name that row, and then what happens when the timer fires. A head is the main row of a conversation, a user or a log.
// An undo row holds data that an import has deleted or overwritten.
const (
	timerExpire    kernel.TimerKind = 2  // a conversation's head: its time to live ends
	timerRemove    kernel.TimerKind = 3  // a destroyed conversation's head: delete the next batch of its rows; or an undo row: see [roster.notifyNextMembers]
	timerRoom      kernel.TimerKind = 4  // a user's room row: the disconnected user is removed from the room
	timerRetention kernel.TimerKind = 5  // a conversation's head, or a log entry: trim expired data
	timerMuted     kernel.TimerKind = 7  // a muted user's row: the mute ends
	timerListing   kernel.TimerKind = 10 // a conversation's head: report to its members' chat lists that it has become active or idle
	timerBanned    kernel.TimerKind = 11 // a banned user's row, or the user's head for a ban from the app: the ban ends
	timerInvite    kernel.TimerKind = 23 // an invite link or an invitation: it expires

	timerCall      kernel.TimerKind = 14 // a call: it times out, or its row expires
	timerUserCalls kernel.TimerKind = 15 // a user's marker of ringing calls: it expires
	timerCounters  kernel.TimerKind = 16 // a conversation's head: log its changed counters
	timerStream    kernel.TimerKind = 12 // a stream's row: end the stream if it is idle
	timerDisappear kernel.TimerKind = 18 // a disappearing message: its lifetime ends
	timerPoll      kernel.TimerKind = 19 // a message: its poll closes
	timerScheduled kernel.TimerKind = 20 // a scheduled message: it is due, or it failed long ago and is deleted
	timerTopics    kernel.TimerKind = 17 // a community's head: log the changes of its topics
	timerQuiet     kernel.TimerKind = 21 // a member's row, or their settings in a topic: their notification mute ends
	timerPeopleLog kernel.TimerKind = 24 // the head of a slot's people event log: delete the delivered events
	timerUndo      kernel.TimerKind = 13 // an undo row: the import's change can no longer be undone
)

// DeletesInSteps reports whether a timer might delete only some of the rows that it has to delete. Such a timer leaves
// the remaining rows to a new timer that is due at once.
func DeletesInSteps(w kernel.Timer) bool {
	return w.Kind == timerExpire || w.Kind == timerRemove || w.Kind == timerRetention || w.Kind == timerUndo
}

// DeletesByAge reports whether a timer deletes long-lived data. Such a timer must not fire while the clock might be
// wrong. The other timers are deadlines that users wait for, such as the end of a disappearing message's lifetime.
func DeletesByAge(w kernel.Timer) bool {
	switch w.Kind {
	case timerRetention, timerExpire, timerBanned, timerUndo:
		return true
	case timerCall:
		s, _, err := kernel.SplitKey(w.Row)
		return err == nil && bytes.HasPrefix(w.Row, callKey(s, false, "")) // the call has finished
	default:
		return w.ForgetsIdempotencyKeys()
	}
}
