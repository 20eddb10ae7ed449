package eventsink

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Never is the delay that a [LookAheader] returns if the regular retry of the conversation is soon enough.
const Never = 24 * time.Hour

// ErrPending means that the sink has sent a log entry, and is still waiting for the receiver's response. The entry
// stays undelivered for now. This is not a failure, and starts no backoff.
var ErrPending = errors.New("the service has not answered yet")

// LookAheader is a [Sink] with independent recipients, such as a push service. When an entry cannot be delivered to one
// recipient, the sink can look ahead, so that the other recipients still get the later entries.
type LookAheader interface {
	// LookAhead is called after each delivery attempt that failed at an offset. It gets the newest entries after that
	// offset, in order, and returns the longest acceptable delay before the next attempt. If it also returns wantsNew,
	// each new entry causes another attempt, even during the backoff.
	//
	// These entries do not count as delivered. So the sink gets them again, and must remember which it has sent.
	LookAhead(ctx context.Context, id wire.ConversationID, failed wire.Offset, later iter.Seq[*state.Entry]) (delay time.Duration, wantsNew bool)
}
