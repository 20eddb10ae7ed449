package eventsink

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Never is the delay that a [LookAheader] returns if it needs no attempt before the conversation's backoff ends.
const Never = 24 * time.Hour

// ErrPending means that a request for an entry is still open, so the entry stays undelivered. It is not a failure, and
// starts no backoff.
var ErrPending = errors.New("the service has not answered yet")

// LookAheader is a sink with independent recipients, such as a push service. While an entry is undelivered for one
// recipient, the other recipients still get the later entries.
type LookAheader interface {
	// LookAhead is called after each attempt that failed at an offset. It gets the newest entries after that offset, in
	// order, and returns the longest acceptable delay before the next attempt. The cursor does not move, so the sink
	// gets these entries again, and must remember which it has sent. With wantsNew, each new entry causes another
	// attempt, even during the backoff.
	LookAhead(ctx context.Context, id wire.ConversationID, failed wire.Offset, later iter.Seq[*state.Entry]) (delay time.Duration, wantsNew bool)
}
