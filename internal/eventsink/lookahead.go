package eventsink

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Never is the delay of a sink that needs no attempt before the conversation's backoff ends.
const Never = 24 * time.Hour

// ErrPending keeps an entry in its log while a request for it is open. It is not a failure, and
// begins no backoff.
var ErrPending = errors.New("the service has not answered yet")

// LookAheader is a sink with independent recipients, such as a push service. An entry that waits for one
// recipient stays in its log, and the other recipients still get the entries behind it.
type LookAheader interface {
	// LookAhead follows each attempt that failed at an offset. It gets the newest entries behind that
	// offset, in order, and returns the longest delay before the next attempt. The cursor does not
	// move, so the sink gets these entries again, and must remember what it has sent.
	// With wantsNew, each new entry causes another attempt, even during the backoff.
	LookAhead(ctx context.Context, id wire.ConversationID, failed wire.Offset, later iter.Seq[*state.Entry]) (delay time.Duration, wantsNew bool)
}
