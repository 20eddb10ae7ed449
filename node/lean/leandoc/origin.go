package leandoc

import (
	"slices"
	"strconv"

	"github.com/quorate/quorate/shard/state"
)

// maxIDSkewSeconds bounds the difference between the time in a generated id and the creation of its conversation.
const maxIDSkewSeconds = 10 * 60

// IsNative reports whether a conversation was created in any other way than by LeanMessage, LeanCloud's REST API or an
// import from LeanCloud. Callers who prove no identity must not reach it.
//
// No row records the origin, so that the answer holds for the data of every release, and while an upgrade is on hold.
// Each case rests on something that no later request changes. A service's private chats have the origin of their
// service, which the caller must look up.
func IsNative(c *state.Conversation) bool {
	switch preset := c.Policy.Preset; {
	case c.FromRecords, preset == state.PresetThread, preset == state.PresetBroadcast:
		return true
	case preset == state.PresetBasic, preset == state.PresetRoom:
		return !c.Policy.HasLeanCloudRules()
	case c.Brought != 0:
		return false
	case preset == state.PresetTemporary:
		return !slices.ContainsFunc(c.Properties, func(p state.Property) bool { return p.Name == ColumnUniqueID })
	default:
		return !hasDatedID(c)
	}
}

// hasDatedID reports whether the id is one that LeanCloud's REST API generates, which starts with the time of creation.
// The ids that the server API and the Go client generate for an official account do not.
func hasDatedID(c *state.Conversation) bool {
	if !c.ID.Generated() {
		return false
	}
	seconds, _ := strconv.ParseInt(string(c.ID[:8]), 16, 64) // a generated id has only hex digits
	skew := seconds - c.Created/1000
	return max(skew, -skew) <= maxIDSkewSeconds
}
