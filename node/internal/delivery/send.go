package delivery

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// page is how many entries are told with one call.
const page = 100

// task is a part of a conversation's log that is to be told, and what came of it.
type task struct {
	id    wire.ConversationID
	after wire.Offset
	upto  wire.Offset  // 0: whatever there is
	pages int          // at most so many at a time: the rest waits for its turn
	gone  *state.Entry // the conversation was destroyed by this one

	late   *late          // it was late before
	letter *outlet.Letter // it is one

	began time.Time
	told  wire.Offset // how far it came
	next  wire.Offset // the entry that was not taken; 0: none was shown
	err   error

	retryBy  time.Time // when a sink that has looked ahead wants the next attempt; zero: it has not
	wantsNew bool      // that sink also wants one for each new entry
}

// tellLog tells a part of a conversation's log, or the first pages of it.
func (t *dispatcher) tellLog(ctx context.Context, k *task) error {
	log := state.LogKey{App: t.key.app, Conversation: k.id}
	if k.upto == 0 {
		p, err := t.logs.Last(log)
		if err != nil {
			return err
		}
		k.upto = p.Last
	}
	for ; k.told < k.upto && k.pages > 0; k.pages-- {
		p, err := t.logs.ReadLog(state.LogQuery{Log: log, After: k.told, Limit: page, Onward: true})
		if refused, ok := errors.AsType[*kernel.RefusedError](err); ok {
			err = t.passOver(ctx, k, refused)
		} else if err == nil {
			err = t.tellPage(ctx, k, &p)
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (t *dispatcher) tellPage(ctx context.Context, k *task, p *state.LogPage) error {
	entries := slices.DeleteFunc(p.Entries, func(e *state.Entry) bool {
		return e.Offset > k.upto || isImported(e)
	})
	if len(entries) > 0 {
		n, err := t.show(ctx, k.id, entries)
		if n > 0 {
			k.told = entries[n-1].Offset
		}
		if n < len(entries) {
			k.next = entries[n].Offset
			if err == nil {
				err = errors.New("the sink has not accepted all events")
			}
			return err
		}
	}
	if p.Upto <= p.After {
		return fmt.Errorf("bug: the log does not go on behind %d", p.After)
	}
	k.told = max(k.told, min(p.Upto, k.upto))
	return nil
}

// isImported reports whether an entry is old history, which no sink gets.
func isImported(e *state.Entry) bool { return e.Kind == state.EntryMessage && e.Message.Brought != 0 }

// passOver is for a log that cannot be read from there: what is not kept any more is not
// told.
func (t *dispatcher) passOver(ctx context.Context, k *task, refused *kernel.RefusedError) error {
	switch refused.Refusal {
	case kernel.StartOver: // it was trimmed meanwhile
		p, err := t.r.state.Last(state.LogKey{App: t.key.app, Conversation: k.id})
		if err != nil {
			return err
		}
		if k.told < p.Floor && p.Floor < k.upto {
			k.told = p.Floor
			return nil
		}
	case kernel.Gone, kernel.NotFound:
		end := k.gone
		if end == nil {
			var err error
			if end, err = t.r.state.Ended(t.key.app, k.id); err != nil {
				return err
			}
		}
		if end != nil && k.told < end.Offset && end.Offset <= k.upto {
			if n, err := t.show(ctx, k.id, []*state.Entry{end}); n == 0 {
				k.next = end.Offset
				return fmt.Errorf("it was destroyed: %w", err)
			}
		}
	default:
		return refused
	}
	k.told = k.upto
	return nil
}

// show tells entries, and counts them.
func (t *dispatcher) show(ctx context.Context, id wire.ConversationID, entries []*state.Entry) (int, error) {
	n, err := t.ask(ctx, id, entries)
	t.r.opts.Counts.Told.Add(uint64(n))
	if n < len(entries) && ctx.Err() == nil && !errors.Is(err, eventsink.ErrPending) {
		t.r.opts.Counts.Failed.Add(1)
	}
	return n, err
}

// recoverSink is deferred around a call of the sink, and turns its panic into an error. A panic would
// end the node, and the next one that leads: what users write must not do that.
func (t *dispatcher) recoverSink(err *error) {
	if fault := recover(); fault != nil {
		t.r.opts.Logger.Error("an outlet has failed", "app", t.key.app, "outlet", t.key.name, "panic", fault, "stack", string(debug.Stack()))
		*err = fmt.Errorf("%w: a fault of Quorate, see the node's log", eventsink.ErrRefused)
	}
}

// ask has the outlet tell entries.
func (t *dispatcher) ask(ctx context.Context, id wire.ConversationID, entries []*state.Entry) (_ int, err error) {
	defer t.recoverSink(&err)
	tracer, log := t.r.opts.Tracer, state.LogKey{App: t.key.app, Conversation: id}
	start := tracer.Now()
	n, err := t.outlet.Tell(ctx, t.key.app, id, entries)
	tracer.Notified(log, entries[:n], start, t.key.name, nil)
	if err != nil && n < len(entries) && !errors.Is(err, eventsink.ErrPending) {
		tracer.Notified(log, entries[n:n+1], start, t.key.name, err)
	}
	return n, err
}
