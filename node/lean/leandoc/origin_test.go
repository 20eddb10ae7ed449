package leandoc_test

import (
	"testing"

	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/shard/state"
)

func TestImportedConversationsHaveTheOriginOfTheirImport(t *testing.T) {
	for _, preset := range []state.Preset{state.PresetBasic, state.PresetRoom, state.PresetSystem, state.PresetTemporary} {
		c := &state.Conversation{ID: "old", Info: state.Info{Policy: state.Policy{Preset: preset}, Brought: 1}}
		if leandoc.IsNative(c) {
			t.Errorf("preset %d: an import from LeanCloud is native", preset)
		}
		if c.FromRecords = true; !leandoc.IsNative(c) {
			t.Errorf("preset %d: an import of the history format is not native", preset)
		}
	}
}
