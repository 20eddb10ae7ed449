package delivery

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/shard/state"
)

// maxAhead is how many of a conversation's newest entries a [eventsink.LookAheader] gets. It saw the older
// ones when they were new.
const maxAhead = latePages * page

// lookAhead shows a sink the entries behind the one at which a task has failed, if the sink wants them.
func (t *dispatcher) lookAhead(ctx context.Context, k *task) {
	sink, ok := t.outlet.(eventsink.LookAheader)
	if !ok || k.next == 0 || k.letter != nil || ctx.Err() != nil {
		return
	}
	defer t.recoverSink(new(error)) // the task has failed already
	delay, wantsNew := sink.LookAhead(ctx, k.id, k.next, t.entriesBehind(k))
	k.retryBy, k.wantsNew = time.Now().Add(delay), wantsNew
}

// entriesBehind reads those entries. It ends at an error, which their regular delivery will report.
func (t *dispatcher) entriesBehind(k *task) iter.Seq[*state.Entry] {
	return func(yield func(*state.Entry) bool) {
		log := state.LogKey{App: t.key.app, Conversation: k.id}
		end, err := t.r.state.Last(log)
		if err != nil {
			return
		}
		for after := max(k.next, end.Last-min(end.Last, maxAhead)); after < end.Last; {
			p, err := t.r.state.ReadLog(state.LogQuery{Log: log, After: after, Limit: page, Onward: true})
			if err != nil || p.Upto <= after {
				return
			}
			for _, e := range p.Entries {
				if !isImported(e) && !yield(e) {
					return
				}
			}
			after = p.Upto
		}
	}
}

// noteGrowth records that a late conversation has new entries. A [eventsink.LookAheader] may want them at once.
func (l *late) noteGrowth() {
	l.more = true
	if l.wantsNew {
		l.next = time.Time{}
	}
}

// nextAttempt returns when a task that has failed is repeated, given the end of its backoff.
func (k *task) nextAttempt(backoffEnd time.Time) time.Time {
	if errors.Is(k.err, eventsink.ErrPending) {
		backoffEnd = time.Now().Add(firstWait)
	}
	switch {
	case k.retryBy.IsZero():
		return backoffEnd
	case k.wantsNew && k.late != nil && k.late.more:
		return time.Now()
	case k.retryBy.Before(backoffEnd):
		return k.retryBy
	default:
		return backoffEnd
	}
}
