package history

// Events of the spam workload, in which the app bans one user and removes their messages.
const (
	OpSpam     Op = "spam"      // an acknowledged send before the ban; Text is the message's text
	OpCleanup  Op = "cleanup"   // in the final phase, after an acknowledged ban; the outcome is OK if the cleanup is done
	OpSpamRead Op = "spam-read" // after OpCleanup; Text is a conversation's history, as JSON
)
