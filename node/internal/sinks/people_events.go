package sinks

import (
	"context"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/node/events"
	"github.com/quorate/quorate/node/internal/peoplehook"
	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/node/telling"
	"github.com/quorate/quorate/wire"
)

// webhookSinks returns the sinks of an app's webhook: one for conversations, and one for events about
// people if it has turned some on.
func (m *Manager) webhookSinks(table *cluster.Table, w *events.Webhook) []telling.Outlet {
	chosen := peopleevent.Select(w.Settings.Types) & peopleevent.Recorded
	if chosen == 0 || !cluster.Knows(table, peopleevent.Level) {
		return []telling.Outlet{w}
	}
	return []telling.Outlet{w, peoplehook.Sink{Webhook: w, Reports: m, Chosen: chosen}}
}

// Report implements [peoplehook.Reports].
func (m *Manager) Report(ctx context.Context, app wire.AppID, id string) (*moderation.Report, error) {
	ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
	defer cancel()
	return m.opts.Reports().Get(ctx, app, id)
}
