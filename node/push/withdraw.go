package push

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/push/service"
	"github.com/quorate/quorate/wire"
)

const (
	// withdrawers is how many withdrawals are sent at the same time.
	withdrawers = 32
	// withdrawEvery is the least time between two rounds. It bounds the work for a busy conversation.
	withdrawEvery = time.Second
	// A withdrawal that fails is tried maxWithdrawTries times, retryWithdrawal apart.
	retryWithdrawal  = 30 * time.Second
	maxWithdrawTries = 120
)

// Read says that a user has read a conversation up to a message. It never waits.
func (a *App) Read(id wire.ConversationID, user wire.UserID, upto wire.Seq) {
	streamed := false
	a.screens.expire(reader{id, user}, func(n shown) bool {
		read := n.seq <= upto && !n.inThread
		streamed = streamed || read && n.streamed
		return read && !n.streamed
	})
	if streamed { // only the state knows whether they have seen its end
		a.screens.doubt(id)
	}
}

// MessagesChanged says that messages of a conversation may be gone, for all members or for some.
// It never waits.
func (a *App) MessagesChanged(id wire.ConversationID) { a.screens.doubt(id) }

// runWithdrawals withdraws notifications until the context ends. Whatever changed in a
// conversation, the state decides which of its messages are still unread.
func (a *App) runWithdrawals(ctx context.Context) {
	var failed []withdrawal
	var retry <-chan time.Time
	for {
		var round []withdrawal
		select {
		case <-a.screens.changed:
		case <-retry:
			round, failed, retry = failed, nil, nil
		case <-ctx.Done():
			return
		}
		for _, id := range a.screens.takeSuspects() {
			a.compare(id)
		}
		for r, all := range a.screens.takeDue() {
			round = append(round, withdrawalsOf(r, all)...)
		}
		failed = append(failed, a.withdrawAll(ctx, round)...)
		if failed = failed[max(0, len(failed)-maxTracked/10):]; retry == nil && len(failed) > 0 {
			retry = time.After(retryWithdrawal)
		}
		_ = clock.Sleep(ctx, withdrawEvery) // the select ends with the context
	}
}

// compare queues the notifications of a conversation whose messages are no longer unread.
func (a *App) compare(id wire.ConversationID) {
	of := a.screens.messages(id)
	left, err := a.host.StillUnread(a.id, id, of)
	if err != nil {
		a.logger.Debug("push notifications cannot be compared with their conversation", "error", err)
		return
	}
	for user, seqs := range of {
		if len(left[user]) < len(seqs) {
			a.screens.expire(reader{id, user}, func(n shown) bool { return slices.Contains(seqs, n.seq) && !slices.Contains(left[user], n.seq) })
		}
	}
}

// withdrawal takes notifications of one conversation from one device.
type withdrawal struct {
	reader

	notices []shown
	tries   int
	urgent  bool // it ends a ring
}

func withdrawalsOf(r reader, all []shown) (each []withdrawal) {
	byRow := map[string][]shown{}
	for i := range all {
		byRow[all[i].row] = append(byRow[all[i].row], all[i])
	}
	for _, notices := range byRow {
		for part := range slices.Chunk(notices, maxShown) {
			each = append(each, withdrawal{reader: r, notices: part})
		}
	}
	return each
}

// withdrawAll sends withdrawals to the devices that are still signed in, and returns those to retry.
func (a *App) withdrawAll(ctx context.Context, round []withdrawal) (failed []withdrawal) {
	devices, err := a.devicesFor(ctx, round)
	again := make([]bool, len(round))
	tasks.ForEach(len(round), withdrawers, func(i int) {
		w := &round[i]
		at := slices.IndexFunc(devices[w.user], func(d *device) bool { return d.row.ID == w.notices[0].row })
		again[i] = err != nil || at >= 0 && !a.withdraw(ctx, w, devices[w.user][at])
	})
	for i, w := range round {
		if w.tries++; again[i] && w.tries < maxWithdrawTries {
			failed = append(failed, w)
		}
	}
	return failed
}

func (a *App) devicesFor(ctx context.Context, round []withdrawal) (map[wire.UserID][]*device, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	of := map[wire.UserID][]*device{}
	for i := range round {
		of[round[i].user] = nil
	}
	all, err := a.devices.of(ctx, slices.Collect(maps.Keys(of)))
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(round, func(w withdrawal) bool { return w.tries > 0 }) {
		all, err = a.stillReached(ctx, all)
	} else {
		all, _, err = a.signedIn(ctx, all, a.host.Millis())
	}
	for _, d := range all {
		of[d.user] = append(of[d.user], d)
	}
	return of, err
}

// stillReached returns those of the devices that their users still own, and are signed in on.
func (a *App) stillReached(ctx context.Context, all []*device) ([]*device, error) {
	all, err := a.devices.stillOwned(ctx, all)
	if err != nil {
		return nil, err
	}
	all, _, err = a.signedIn(ctx, all, a.host.Millis())
	return all, err
}

// withdraw sends one withdrawal. It returns false if that is worth a retry.
func (a *App) withdraw(ctx context.Context, w *withdrawal, d *device) bool {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	last, badge := &w.notices[len(w.notices)-1], ""
	n := &service.Notice{ID: last.id, Group: last.group, Silent: true, Urgent: w.urgent, Until: time.UnixMilli(a.host.Millis()).Add(longest)}
	for i := range w.notices {
		n.Withdraws, badge = append(n.Withdraws, w.notices[i].id), cmp.Or(w.notices[i].badge, badge)
	}
	if d = last.route.steer(a.settings.Load().route(d)); !service.Withdraws(d.kind) {
		return true
	}
	c := &parcel{profile: a.vault.take(d, last.route.team), notice: n, devices: []*device{d}}
	if c.profile == nil {
		return true
	}
	defer a.vault.give(c.profile)
	if badge != "" {
		c.count = a.totalOf(w.reader, badge)
	}
	c.send(ctx)
	return len(c.answers) > 0 && c.answers[0].Outcome != service.Wait
}
