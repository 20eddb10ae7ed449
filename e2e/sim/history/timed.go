package history

// Events of the workload for polls, scheduled messages and disappearing messages. Text is a message's text, or the
// options of a vote.
const (
	OpSchedule   Op = "schedule"
	OpUnschedule Op = "unschedule"
	OpVote       Op = "vote"

	OpStillScheduled Op = "still-scheduled" // the message is still pending at the end; read before the history
	OpInHistory      Op = "in-history"      // recorded once for each copy in the final history
	OpOffSchedule    Op = "off-schedule"    // a message was sent early or did not disappear in time, or a poll did not close in time
	OpOwnVote        Op = "own-vote"        // the user's vote, according to the poll
	OpCounted        Op = "counted"         // each option, repeated once for each vote that it has
	OpTimedRead      Op = "timed-read"      // the last event; OK means that all findings are recorded
)
