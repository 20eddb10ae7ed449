package appsettings

import (
	"strings"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/pb"
)

// defaultsSetting returns the name of the setting that changes a preset.
func defaultsSetting(preset state.Template) string {
	return "conversation.defaults." + strings.ToLower(strings.TrimPrefix(pb.Preset(preset).String(), "PRESET_"))
}

// GroupDefaults returns an app's changes to a preset, or nil if it has none.
func GroupDefaults(texts map[string]string, preset state.Template) *state.PolicyChange {
	text := texts[defaultsSetting(preset)]
	if text == "" || text == noDefaults {
		return nil
	}
	change, err := protocol.ParseDefaults(preset, text)
	if err != nil { // ignore a bad value, as Parse does
		return nil
	}
	return change
}

const noDefaults = "{}"

// groupDefaults lists the settings that change presets. [GroupDefaults] parses the one that a new group needs.
func (s *Settings) groupDefaults() (all []setting) {
	for preset := state.TemplateWork; preset < state.TemplatePair; preset++ {
		help := "Changes to " + pb.Preset(preset).String() + " for new groups. A creator's own policy overrides them, unless they set \"configure\" to WHO_APP."
		all = append(all, checked(Setting{defaultsSetting(preset), noDefaults, `a policy in JSON, such as {"past":true}`, help}, &s.Defaults[preset], func(text string) error {
			_, err := protocol.ParseDefaults(preset, text)
			return err
		}))
	}
	return all
}
