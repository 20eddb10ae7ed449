package delivery

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/shard/outlet"
)

const (
	// atOnce is how many conversations of a round are told at the same time, and how many that have failed.
	atOnce = 32
	// slowAfter is how long a round waits for one conversation. It then goes on without it.
	slowAfter = time.Second
	// maxSlow bounds the conversations that are told outside of rounds without having failed. Beyond
	// it the sink itself is slow, and rounds wait.
	maxSlow = 128
)

// background counts the tasks that run outside of rounds.
type background struct{ slow, failed, letters int }

// of returns the counter of a task that is late, or a letter.
func (b *background) of(k *task) *int {
	switch {
	case k.letter != nil:
		return &b.letters
	case k.late.Tries > 0:
		return &b.failed
	default:
		return &b.slow
	}
}

// admits reports whether a conversation that is late may be told now.
func (b *background) admits(l *late) bool {
	return !l.running && (l.Tries > 0 && b.failed < atOnce || l.Tries == 0 && b.slow < maxSlow)
}

// start runs a task, which then comes back through t.finished.
func (t *dispatcher) start(ctx context.Context, k *task) {
	k.began, k.told = time.Now(), k.after
	t.running.Go(func() {
		k.err = t.tellLog(ctx, k)
		t.lookAhead(ctx, k)
		select {
		case t.finished <- k:
		case <-ctx.Done():
		}
	})
}

// receive takes a task that ran in the background. The next round settles it.
func (t *dispatcher) receive(k *task) {
	*t.background.of(k)--
	t.done = append(t.done, k)
}

// tell does the tasks of a round, and adds to a move what came of them. One that is slow is recorded
// as late and goes on in the background, so that the cursor can pass it.
func (t *dispatcher) tell(ctx context.Context, tasks []*task, m *outlet.Move) {
	var active []*task // oldest first
	timer := time.NewTimer(slowAfter)
	defer timer.Stop()
	for len(tasks)+len(active) > 0 && ctx.Err() == nil {
		for ; len(tasks) > 0 && len(active) < atOnce; tasks = tasks[1:] {
			t.start(ctx, tasks[0])
			active = append(active, tasks[0])
		}
		if timer.Stop(); t.background.slow < maxSlow {
			timer.Reset(slowAfter - time.Since(active[0].began))
		}
		select {
		case k := <-t.finished:
			if i := slices.Index(active, k); i < 0 {
				t.receive(k)
			} else {
				active = slices.Delete(active, i, i+1)
				t.settle(k, m)
			}
		case <-timer.C:
			k := active[0]
			k.late = &late{Late: outlet.Late{Conversation: k.id, After: k.after}, running: true}
			t.late[k.id], m.Late, active = k.late, append(m.Late, k.late.Late), active[1:]
			t.background.slow++
		case <-ctx.Done():
		}
	}
}
