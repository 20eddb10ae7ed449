package adminapi

import "github.com/quorate/quorate/wire"

// SinkInfo is the backlog of one event sink. A sink is a destination to which an app's events are delivered.
type SinkInfo struct {
	Name    string `json:"name"`
	Late    int    `json:"late"`    // conversations in the retry queue
	Letters int    `json:"letters"` // dead letters: see [DeadLetter]

	Reason string `json:"reason,omitempty"` // the last error of one conversation in the retry queue
}

// DeadLetter is a range of a conversation's log that could not be delivered to a sink.
type DeadLetter struct {
	Outlet       string              `json:"outlet"` // the sink
	Conversation wire.ConversationID `json:"conversation"`
	After        wire.Offset         `json:"after"` // the range is (after, upto]
	Upto         wire.Offset         `json:"upto"`
	Since        int64               `json:"since"` // the first attempt, in Unix milliseconds
	Tries        uint32              `json:"tries"`
	Reason       string              `json:"reason"`

	// An after-hook is a hook that runs after an object has changed. The dead letter of an after-hook has Object and
	// Hook instead of a conversation and offsets.
	Object string `json:"object,omitempty"` // as CLASS/ID
	Hook   string `json:"hook,omitempty"`
}

// DeadLetters lists an app's undelivered events.
type DeadLetters struct {
	Outlets []SinkInfo   `json:"outlets"`
	Letters []DeadLetter `json:"letters"` // truncated if there are many
}

// DeadLetterDecision is the request to retry or drop dead letters. Exactly one of
// Again and Drop must be set.
type DeadLetterDecision struct {
	Again bool `json:"again,omitempty"` // redeliver the dead letters, and process the retry queue at once
	Drop  bool `json:"drop,omitempty"`  // discard the dead letters

	Outlet       string              `json:"outlet,omitempty"`       // if set, only this sink
	Conversation wire.ConversationID `json:"conversation,omitempty"` // if set, only this conversation
}

// DeadLettersDecided is the response to a [DeadLetterDecision].
type DeadLettersDecided struct {
	Letters int `json:"letters"`        // dead letters that were requeued or dropped
	Late    int `json:"late,omitempty"` // conversations in the retry queue that are retried at once

	Objects int `json:"objects,omitempty"` // objects whose pending after-hooks are retried at once
}
