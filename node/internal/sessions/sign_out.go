package sessions

import (
	"context"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/listeners/handover"
	"github.com/quorate/quorate/node/internal/meta/apps"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/internal/router/shardclient"
	"github.com/quorate/quorate/node/internal/sessions/presence"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
)

// lossRetryDelay is the delay before a lost session is reported again.
const lossRetryDelay = time.Second

// release frees an ended session's state on its user's shard. clean is true if the session signed out.
func (m *Manager) release(s frontend.Session, clean bool) {
	announced := s
	announced.Name = handover.FirstName(s.Name) // the name that the ClientOnline hook got
	m.opts.Engine(s.App).ClientOffline(announced, clean, m.opts.Shards.Go)
	holds := s.Tag != "" || s.HasWill || s.InRoom
	switch {
	case s.User == "":
	case clean:
		m.opts.Tasks.Go(func(ctx context.Context) {
			m.recordSignOut(s)
			if !holds || m.signOut(ctx, s, s.Tag) {
				m.cancelWill(ctx, s)
			}
		})
	case !holds, m.stopping.Load(): // on shutdown the client moves to another node; state that it does not reclaim expires with this node's lease
	case s.Replaced && !s.Resumed && s.HasWill && !s.InRoom: // drop a replaced session's will unsent; a session in a chat room is reported lost instead, as its user may return
		m.opts.Tasks.Go(func(ctx context.Context) { m.signOut(ctx, s, "") })
	default:
		m.opts.Tasks.Go(func(ctx context.Context) { m.reportLost(ctx, s, false) })
	}
}

// recordSignOut records that a user has signed out of their last session on this node. If they have no session
// elsewhere, their presence becomes "signed out" rather than "lost".
func (m *Manager) recordSignOut(s frontend.Session) {
	if table := m.opts.Table(); m.Count(s.App, s.User) > 0 || !cluster.KnowsChats(table) || apps.ChatSettings(table, s.App).Presence == state.AudienceNobody {
		return
	}
	m.opts.Tasks.Go(func(ctx context.Context) { _ = m.opts.Presence.ReportSignOut(ctx, s.App, s.User) }) // if it fails, they count as lost
}

// signOut releases a session's state, and reports whether that succeeded. On failure it reports the session as lost, so
// that the state is still cleaned up.
func (m *Manager) signOut(ctx context.Context, s frontend.Session, tag string) bool {
	err := m.logout(ctx, s, tag)
	if err != nil {
		m.reportLost(ctx, s, false)
	}
	return err == nil
}

func (m *Manager) logout(ctx context.Context, s frontend.Session, tag string) error {
	ctx, cancel := context.WithTimeout(ctx, shardclient.RequestTimeout)
	defer cancel()
	_, err := m.opts.Shards.Apply(ctx, "session.close", kernel.Header{App: s.App, Actor: s.User}, &state.Logout{User: s.User, Tag: tag, Session: s.Name})
	return err
}

// reportLost reports a session as lost, and retries until a leader accepts the report or ctx is done. An edge that has
// become keyless is not allowed to report. Its sessions' state expires with its lease instead.
func (m *Manager) reportLost(ctx context.Context, s frontend.Session, cancelWill bool) {
	for ctx.Err() == nil && !m.opts.Table().Keyless(m.opts.Self) {
		loss := presence.Loss{App: s.App, User: s.User, Tag: s.Tag, Session: s.Name, Others: s.Replaced || m.Count(s.App, s.User) > 0, CancelWill: cancelWill}
		if m.opts.Presence.ReportLoss(ctx, loss) {
			return
		}
		_ = clock.Sleep(ctx, lossRetryDelay) // the loop checks ctx
	}
}
