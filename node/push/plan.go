package push

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// mostPlans is how many plans an app has in memory. They are all there for services that need
	// them later than others.
	mostPlans = 2000
	// mostPlanned is how many devices all of them may have.
	mostPlanned = 50_000
	// planLife is how old a plan may be: after that people may have come back, or have signed out.
	planLife = 30 * time.Second
)

// place is where a message is, or which announcement something is.
type place struct {
	conversation wire.ConversationID
	offset       wire.Offset
	announcement string
}

// errand is a notice, and the devices that it is for.
type errand struct {
	at      place
	id      string // the same whenever it is sent
	page    string // of an announcement: the device after which these come
	group   string
	seq     wire.Seq // of its message; 0: it has none
	until   time.Time
	content *content
	devices []*device
	source  *state.Message // as the log has it, for retries; nil: it has none
	hook    *hookAnswer    // nil: the app's hook was not called
	queued  time.Time      // when it first entered the retry queue; zero: this is no retry

	stale   bool            // its devices may have changed their owners since they were read
	probe   bool            // it is sent ahead of its turn
	keep    bool            // whatever fails stays in the log, because no attempt waits for the answer
	blocked map[string]bool // rows that a probe leaves out, because they wait for an earlier message

	keepBadge bool // the notification leaves the badge as it is
	call      bool // it announces an incoming call
	inThread  bool // its message is a reply in a thread
	streamed  bool // its message was streamed
}

// hookAnswer is what the app's hook has said about one version of a message. Retries reuse it, because
// the hook may notify users by itself.
type hookAnswer struct {
	hooks.Waking

	message *state.Message
}

// plan is the errand of a message.
type plan struct {
	errand

	message *state.Message // as it was when the plan was made
	begun   time.Time
	held    int           // devices that count; those of a plan that is being made do not yet
	made    chan struct{} // closed when it is
	err     error
}

// plans makes one plan for all services.
type plans struct {
	fill func(context.Context, subject, *errand) error

	mu    sync.Mutex
	known map[place]*plan
	order []place // the oldest first
	held  int     // devices in all of them
}

// shows reports whether the plan was made for this version of its message.
func (p *plan) shows(m *state.Message) bool { return sameVersion(p.message, m) }

func sameVersion(was, m *state.Message) bool {
	return was.Edited == m.Edited && was.ContentType == m.ContentType && bytes.Equal(was.Body, m.Body) && bytes.Equal(was.Push, m.Push)
}

// of returns the plan of a message as it is now. A retry passes the hook's earlier answer.
func (p *plans) of(ctx context.Context, at place, m subject, earlier *hookAnswer) (*plan, error) {
	p.mu.Lock()
	p.tidy()
	one := p.known[at]
	if one != nil && !one.shows(m.Message) {
		p.drop(at, one)
		one = nil
	}
	first := one == nil
	if first {
		one = &plan{message: m.Message, begun: time.Now(), made: make(chan struct{})}
		one.errand = errand{at: at, id: string(m.ID), seq: m.Seq, until: expiryOf(m.Message), keepBadge: m.Is(state.TraitKeepBadge)}
		one.inThread, one.streamed = m.Is(state.TraitThreadReply), m.Is(state.TraitStreamed)
		one.hook = earlier
		p.known[at], p.order = one, append(p.order, at)
	}
	p.mu.Unlock()
	if first {
		if one.err = p.fill(ctx, m, &one.errand); one.err != nil {
			p.forget(at, one)
		} else {
			p.hold(at, one)
		}
		close(one.made)
	}
	select {
	case <-one.made:
		return one, one.err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// tidy forgets plans that are old, or too many. The caller has the lock.
func (p *plans) tidy() {
	for len(p.order) > 0 {
		oldest := p.known[p.order[0]]
		if len(p.order) < mostPlans && p.held <= mostPlanned && time.Since(oldest.begun) < planLife {
			return
		}
		p.drop(p.order[0], oldest)
	}
}

// drop forgets a plan. The caller has the lock.
func (p *plans) drop(at place, one *plan) {
	delete(p.known, at)
	i := slices.Index(p.order, at) // mostly the first
	copy(p.order[1:], p.order[:i])
	p.order = p.order[1:]
	p.held -= one.held
}

// hold counts the devices of a plan that was just made.
func (p *plans) hold(at place, one *plan) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.known[at] == one {
		one.held = len(one.devices)
		p.held += one.held
	}
}

// forget lets the next one make a plan anew.
func (p *plans) forget(at place, one *plan) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.known[at] == one {
		p.drop(at, one)
	}
}

// fillPlan works out the notification for a message and the devices that get it.
func (a *App) fillPlan(ctx context.Context, m subject, e *errand) error {
	to, err := a.audience(e.at.conversation, m.Message)
	if err != nil {
		return err
	}
	away, all, err := a.reach(ctx, to.users, a.freshFor(m.Message))
	if err != nil || len(away) == 0 {
		return err
	}
	if m.Is(state.TraitStreamed) {
		if banned, err := a.isBanned(ctx, m.From); banned || err != nil {
			return err
		}
	}
	if m.Is(state.TraitMissed) { // others may have answered, but not those who are pushed
		m.Message = new(*m.Message)
		m.Body = []byte(state.MissedCallText)
	}
	said, err := a.askHook(ctx, e, to.conversation, m.Message, away)
	if err != nil {
		return err
	}
	woken := to.woken(&said)
	if all = slices.DeleteFunc(all, func(d *device) bool { return !woken(d.user) }); len(all) == 0 {
		return nil
	}
	m.conversation = to.conversation
	if e.content, err = a.content(ctx, m, said.Content); e.content != nil {
		e.group, e.devices = to.conversation, all
	}
	return err
}

// askHook lets the app's hook, if it has one, decide about those who are away and still to be pushed.
func (a *App) askHook(ctx context.Context, e *errand, conversation string, m *state.Message, away []wire.UserID) (hooks.Waking, error) {
	hook := a.settings.Load().Hook
	if hook == nil {
		return hooks.Waking{}, nil
	}
	if e.hook != nil && sameVersion(e.hook.message, m) {
		return e.hook.Waking, nil
	}
	due, err := a.stillDue(e.at.conversation, m.Seq, away)
	if away = slices.DeleteFunc(away, func(user wire.UserID) bool { return !due[user] }); err != nil || len(away) == 0 {
		return hooks.Waking{Skip: true}, err
	}
	e.hook = &hookAnswer{hook(ctx, conversation, m, away), m}
	return e.hook.Waking, context.Cause(ctx) // if that has ended, the hook has not had its say
}

// freshFor returns the time from which answers about logins are good for a message's notification.
func (a *App) freshFor(m *state.Message) int64 { return max(m.Arrived(), a.host.Millis()-maxLoginAge) }

// expiryOf returns until when a push service may hold a message's notification for a device that is off.
func expiryOf(m *state.Message) time.Time {
	until := time.UnixMilli(m.Arrived()).Add(longest)
	if at := m.Disappears(); at != 0 && at < until.UnixMilli() {
		return time.UnixMilli(at)
	}
	return until
}
