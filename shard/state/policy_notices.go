package state

import (
	"github.com/quorate/quorate/shard/kernel"
)

// The values of Changed in an [EntryPolicy] that switches [Policy.Notices]. Edges cache that flag.
const noticesOn, noticesOff = `{"hide_member_changes":false}`, `{"hide_member_changes":true}`

// switchNotices makes [Policy.Notices] follow a change of [FeatureHideMemberChanges].
func (c *PolicyChange) switchNotices(p *Policy) kernel.Result {
	switch {
	case p.Preset != PresetBasic && c.On&FeatureHideMemberChanges != 0:
		return kernel.Refuse(kernel.Invalid, "hide_member_changes is for groups: it is fixed in rooms, system and temporary conversations")
	case p.Preset == PresetBasic && (c.On|c.Off)&FeatureHideMemberChanges != 0:
		p.Notices = !p.Has(FeatureHideMemberChanges)
	}
	return kernel.Result{}
}

func noticesChange(old, now *Policy) []byte {
	switch {
	case old.Notices == now.Notices:
		return nil
	case now.Notices:
		return []byte(noticesOn)
	default:
		return []byte(noticesOff)
	}
}

// SwitchesNotices reports whether the entry changes [Policy.Notices], and to what.
func (e *Entry) SwitchesNotices() (on, ok bool) {
	if e.Kind != EntryPolicy {
		return false, false
	}
	on = string(e.Changed) == noticesOn
	return on, on || string(e.Changed) == noticesOff
}
