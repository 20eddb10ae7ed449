package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
)

// The kinds of timers of conversations and users; the kernel has others. The key is
// that of the row named.
const (
	timerExpire    kernel.TimerKind = 2  // a conversation's head: its time to live is over
	timerRemove    kernel.TimerKind = 3  // a destroyed conversation's head: remove the next slice of its rows; or an undo row: see roster.announce
	timerRoom      kernel.TimerKind = 4  // a room's row in the user's slot
	timerRetention kernel.TimerKind = 5  // a conversation's head: messages are past retention
	timerMuted     kernel.TimerKind = 7  // the row of a user who is muted for a time
	timerListing   kernel.TimerKind = 10 // a conversation's head: it is warm, or may be cold again
	timerBanned    kernel.TimerKind = 11 // the row of a user who is kept out for a time; for a ban from the app, their head
	timerInvite    kernel.TimerKind = 23 // an invite link or an invitation: it expires

	timerCall      kernel.TimerKind = 14 // a call: it times out, or its row expires
	timerUserCalls kernel.TimerKind = 15 // a user's marker of ringing calls expires
	timerCounters  kernel.TimerKind = 16 // a conversation's head: its changed counters are to be logged
	timerStream    kernel.TimerKind = 12 // the row of a stream: it may be abandoned
	timerDisappear kernel.TimerKind = 18 // a message: its lifetime is over
	timerPoll      kernel.TimerKind = 19 // a message: its poll closes
	timerScheduled kernel.TimerKind = 20 // a scheduled message: it is due, or has failed long ago
	timerTopics    kernel.TimerKind = 17 // a community's head: changes of its topics are to be logged
	timerQuiet     kernel.TimerKind = 21 // a member, or their settings in a topic: their mute of notifications ends
	timerPeopleLog kernel.TimerKind = 24 // the head of a slot's events about people: those that were delivered are deleted
	timerUndo      kernel.TimerKind = 13 // an undo row: the change becomes final
)

// DeletesInSteps reports whether the sweep of a timer may leave rows for another that is due at once.
func DeletesInSteps(w kernel.Timer) bool {
	return w.Kind == timerExpire || w.Kind == timerRemove || w.Kind == timerRetention || w.Kind == timerUndo
}

// DeletesByAge reports whether a timer deletes lasting data, and so must wait while the time is in
// doubt. The other timers are deadlines that users wait for, such as that of a disappearing message.
func DeletesByAge(w kernel.Timer) bool {
	switch w.Kind {
	case timerRetention, timerExpire, timerBanned, timerUndo:
		return true
	case timerCall:
		s, _, err := kernel.SplitKey(w.Row)
		return err == nil && bytes.HasPrefix(w.Row, callKey(s, false, "")) // it has finished
	default:
		return w.ForgetsIdempotencyKeys()
	}
}
