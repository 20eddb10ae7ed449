package delivery

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/wire"
)

const (
	// firstWait is how long a conversation waits after it could not be told for the first
	// time; after each further time twice as long, up to longestWait.
	firstWait   = time.Second
	longestWait = 10 * time.Minute
	// latePages is how many pages one that is late is told at a time.
	latePages = 5
	// maxReason is how much is noted of why something was not taken.
	maxReason = 120
)

// late is a conversation that is behind, and when it is tried again.
type late struct {
	outlet.Late

	next       time.Time
	backoffEnd time.Time // only a sink that looks ahead is tried earlier, and those attempts do not count
	refused    int       // how often the entry was refused that is next, since this replica leads

	more     bool // it had something since it was tried again: it is looked at once more
	wantsNew bool // new entries cause an attempt during the backoff

	running bool // it is being told
	hurried bool // meanwhile an operator wanted it tried at once
}

// waitAfter is how long something waits after so many tries.
func waitAfter(tries uint32) time.Duration {
	return backoff.Policy{First: firstWait, Max: longestWait}.Delay(int(tries) - 1)
}

// waiting is the conversations that are late at an outlet.
type waiting map[wire.ConversationID]*late

func newWaiting(rows []outlet.Late) waiting {
	w := waiting{}
	for _, l := range rows {
		w[l.Conversation] = &late{Late: l} // a new leader tries all of them at once
	}
	return w
}

// next returns when the first of those that may be told is due; false: there is none.
func (w waiting) next(b *background) (first time.Time, some bool) {
	for _, l := range w {
		if b.admits(l) && (!some || l.next.Before(first)) {
			first, some = l.next, true
		}
	}
	return first, some
}

// hurry ends the backoffs of some conversations, and those of the sink.
func (t *dispatcher) hurry(these waiting) {
	for _, l := range these {
		l.next, l.backoffEnd, l.hurried = time.Time{}, time.Time{}, l.running
	}
	if o, ok := t.outlet.(eventsink.Pausing); ok {
		o.Hurry()
	}
}

// retry settles the tasks that have ended in the background, and starts those that are due.
func (t *dispatcher) retry(ctx context.Context, m *outlet.Move) error {
	for len(t.finished) > 0 {
		t.receive(<-t.finished)
	}
	settledLetter := false
	for _, k := range t.done {
		t.settle(k, m)
		settledLetter = settledLetter || k.letter != nil
		if l := t.late[k.id]; l != nil && k.late != nil && k.late.hurried {
			t.hurry(waiting{k.id: l})
		}
	}
	t.done = nil
	if t.hurried.Swap(false) {
		t.hurry(t.late)
	}
	now := time.Now()
	for _, l := range t.late {
		if t.background.admits(l) && !l.next.After(now) {
			l.more, l.running = false, true
			t.startRetry(ctx, &task{id: l.Conversation, after: l.After, pages: latePages, late: l})
		}
	}
	if settledLetter {
		t.wake() // the letters are read again when the move is applied
		return nil
	}
	letters, err := t.letters()
	for _, k := range letters {
		t.startRetry(ctx, k)
	}
	return err
}

func (t *dispatcher) startRetry(ctx context.Context, k *task) {
	*t.background.of(k)++
	t.start(ctx, k)
}

// settle takes what came of a task, and adds to a move what is to be noted of it.
func (t *dispatcher) settle(k *task, m *outlet.Move) {
	switch {
	case k.letter != nil:
		t.settleLetter(k, m)
	case k.err != nil:
		t.postpone(k, m)
	default:
		t.proceed(k, m)
	}
}

// proceed goes on behind what a task has told.
func (t *dispatcher) proceed(k *task, m *outlet.Move) {
	if k.told < k.upto || k.late != nil && k.late.more { // the rest waits for its turn
		l := &late{Late: outlet.Late{Conversation: k.id, After: k.told}}
		t.late[k.id] = l
		m.Late = append(m.Late, l.Late)
		return
	}
	if k.late != nil {
		delete(t.late, k.id)
		m.Told = append(m.Told, k.id)
	}
	t.reach(k)
}

func reason(err error) string {
	text := err.Error()
	return text[:min(len(text), maxReason)]
}
