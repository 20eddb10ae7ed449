package kernel

import "fmt"

// Refusal is the reason for which the state machine deterministically rejected a command. It is part of the durable
// encoding of results: add new values at the end, and never renumber.
type Refusal uint8

// The refusals. None, the zero value, means that the command succeeded.
const (
	None          Refusal = iota
	NotFound              // no such conversation, message or user
	NotMember             // the actor, or the user named, is not a member
	Forbidden             // the actor's role or the policy does not allow it
	Exists                // it already exists
	Gone                  // it was destroyed, expired or recalled
	Limit                 // a limit of the policy or the server is exceeded
	TooOld                // a retry is older than the idempotency window, so its outcome is unknown
	Conflict              // another device or session holds the requested resource
	Muted                 // the user or the conversation is muted
	Invalid               // the command is invalid, and a retry cannot succeed
	StartOver             // the requested offset is no longer in the conversation's or user's log, or never was
	Moved                 // the slot belongs to another shard
	Blocked               // the user does not want to be added
	Backlogged            // the outbox backlog for a target slot is full; retry later
	SignedOut             // the session token was issued before the user was signed out everywhere
	NeedOwner             // the user is the owner, and the conversation must keep one
	Banned                // the user is banned from the conversation
	BlockListFull         // the conversation's block list is full
	MuteListFull          // the conversation's mute list is full
	MutedForNow           // the user is muted temporarily; Muted has no end time
	BannedUser            // the user is banned from signing in to the app
	Sealed                // the shard is being split or merged; retry at the child shard
	TooSoon               // slow mode applies (see [Result.RetryAfter]), or a room's message rate limit is reached
	refusalEnd
)

func (r Refusal) String() string {
	names := [refusalEnd]string{
		"done", "not found", "not a member", "forbidden", "exists", "gone", "limit", "too old", "conflict", "muted",
		"invalid", "start over", "moved", "blocked", "backlogged", "signed out",
		"needs an owner", "banned", "block list full", "mute list full", "muted for now", "banned from the app", "sealed", "too soon",
	}
	if r < refusalEnd {
		return names[r]
	}
	return fmt.Sprintf("refusal %d", uint8(r))
}

// RefusedError is the error with which a query is refused. It uses the same reasons as commands do.
type RefusedError struct {
	Refusal Refusal
	Text    string // human-readable explanation
}

func (e *RefusedError) Error() string {
	if e.Text == "" {
		return e.Refusal.String()
	}
	return e.Refusal.String() + ": " + e.Text
}
