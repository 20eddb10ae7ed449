package state

import (
	"github.com/quorate/quorate/shard/kernel"
)

// The values of Changed in an [EntryPolicy] that turns [Policy.Notices] on or off. Notices decides whether members are
// notified of joins, leaves and bans. The nodes that serve clients cache Notices, and the entry carries the new value
// so that they can update their caches.
const noticesOn, noticesOff = `{"hide_member_changes":false}`, `{"hide_member_changes":true}`

// switchNotices updates [Policy.Notices] after a change of [FeatureHideMemberChanges].
func (c *PolicyChange) switchNotices(p *Policy) kernel.Result {
	switch {
	case p.Preset != PresetBasic && c.On&FeatureHideMemberChanges != 0:
		return kernel.Refuse(kernel.Invalid, "hide_member_changes is for groups: it is fixed in rooms, system and temporary conversations")
	case p.Preset == PresetBasic && (c.On|c.Off)&FeatureHideMemberChanges != 0:
		p.Notices = !p.Has(FeatureHideMemberChanges)
	}
	return kernel.Result{}
}

// noticesChange returns the Changed field of the log entry for a policy change. It is nil if Notices stays the same.
func noticesChange(old, current *Policy) []byte {
	switch {
	case old.Notices == current.Notices:
		return nil
	case current.Notices:
		return []byte(noticesOn)
	default:
		return []byte(noticesOff)
	}
}

// SwitchesNotices reports in ok whether the entry changes [Policy.Notices]. If so, on is the new value.
func (e *Entry) SwitchesNotices() (on, ok bool) {
	if e.Kind != EntryPolicy {
		return false, false
	}
	on = string(e.Changed) == noticesOn
	return on, on || string(e.Changed) == noticesOff
}
