package sinks

import (
	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/wire"
)

// wordReporter returns the sink that reports an app's messages with listed words, or nil if the app
// has no such list. m.mu must be held.
func (m *Manager) wordReporter(app wire.AppID, s door.WordSettings) *moderation.Watch {
	if s.Report == "" {
		delete(m.wordReports, app)
		return nil
	}
	w := m.wordReports[app]
	if w == nil {
		w = moderation.NewWatch(m.wordLists, m.opts.Reports, app)
		m.wordReports[app] = w
	}
	w.Want(s)
	return w
}

func (m *Manager) wordLists() moderation.Lists { return moderation.Lists{Store: m.opts.Objects()} }
