package delivery

import (
	"errors"
	"time"

	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/shard/outlet"
)

// Entries become dead letters when the retry queue gives up on them: see [dispatcher.postpone].
// They stay until an operator redelivers or drops them.

const (
	// patience is how long a conversation is retried before what it has becomes a letter.
	patience = 24 * time.Hour
	// refusals is how often one entry is refused before it becomes a letter alone.
	refusals = 5
)

// letters returns the dead letters that an operator has asked to redeliver.
func (t *dispatcher) letters() ([]*task, error) {
	if t.background.letters > 0 || !t.decided.Swap(false) {
		return nil, nil
	}
	var all []*task
	for last := (outlet.LetterID{}); ; {
		letters, err := t.r.state.Outlets.Letters(t.key.app, t.key.name, last, round)
		if err != nil || len(letters) == 0 {
			return all, err
		}
		for i := range letters {
			l := &letters[i]
			if last = l.LetterID; !l.Again {
				continue
			}
			all = append(all, &task{id: l.Conversation, after: l.After, upto: l.Upto, pages: latePages, letter: l})
			if len(all) == retried {
				t.decided.Store(true) // there may be more
				return all, nil
			}
		}
	}
}

// settleLetter records the result of redelivering a dead letter.
func (t *dispatcher) settleLetter(k *task, m *outlet.Move) {
	l := *k.letter
	l.After = k.told
	switch {
	case k.err != nil:
		l.Again, l.Reason = false, reason(k.err)
		l.Tries++
	case k.told < k.upto:
		t.decided.Store(true) // the rest of it
	default:
		m.Arrived = append(m.Arrived, l.LetterID)
		return
	}
	before := outlet.LetterID{Conversation: l.Conversation, Upto: l.Upto - 1}
	if there, err := t.r.state.Outlets.Letters(t.key.app, t.key.name, before, 1); err == nil && len(there) == 1 && there[0].LetterID == l.LetterID {
		m.Letters = append(m.Letters, l) // else somebody has dropped it meanwhile
	}
}

// backOff counts a failed attempt, and begins the next backoff. One that was early, or whose request
// is still open, does not count.
func (l *late) backOff(k *task) {
	if k.began.Before(l.backoffEnd) || errors.Is(k.err, eventsink.ErrPending) {
		return
	}
	l.Tries++
	wait := waitAfter(l.Tries)
	if errors.Is(k.err, eventsink.ErrRefused) {
		// However long the other side was away before: it answers now, and a leader that counts
		// the refusals anew comes to an end of them soon.
		l.refused++
		wait = waitAfter(uint32(l.refused))
	}
	l.backoffEnd = time.Now().Add(wait)
}

// postpone has a conversation tried again later, or gives up what nobody takes.
func (t *dispatcher) postpone(k *task, m *outlet.Move) {
	l := k.late
	if l == nil || k.told > l.After || l.Since == 0 { // it is another entry than last time
		l = &late{Late: outlet.Late{Conversation: k.id, Trouble: outlet.Trouble{Since: t.r.opts.Millis()}}}
	}
	saved := l.Late
	l.After, l.Reason, l.running, l.wantsNew = k.told, reason(k.err), false, k.wantsNew
	l.backOff(k)
	l.next = k.nextAttempt(l.backoffEnd)
	t.late[k.id] = l
	letter := outlet.Letter{LetterID: outlet.LetterID{Conversation: k.id}, After: l.After, Trouble: l.Trouble}
	alone := l.refused >= refusals && k.next != 0
	all := time.Duration(t.r.opts.Millis()-l.Since)*time.Millisecond > patience
	switch {
	case !alone && !all:
	case int(t.place.Letters)+len(m.Letters) >= outlet.MaxLetters:
		l.next = time.Now().Add(longestWait) // until an operator has looked at what is there
	case alone:
		letter.Upto = k.next
		m.Letters = append(m.Letters, letter)
		l.After, l.Trouble, l.next, l.refused = k.next, outlet.Trouble{}, time.Now(), 0
	default:
		letter.Upto = k.upto
		m.Letters = append(m.Letters, letter)
		delete(t.late, k.id)
		k.told = max(k.told, k.upto)
		t.proceed(k, m)
		return
	}
	if l != k.late || l.Late != saved {
		m.Late = append(m.Late, l.Late)
	}
}
