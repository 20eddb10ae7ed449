package protocol

import (
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/pb"
)

// NotifySetting returns the notification setting of a full chat preview, and its end in Unix milliseconds, or 0 if it
// never ends.
func NotifySetting(p *state.ChatPreview) (_ pb.Notify, untilMillis int64) {
	switch {
	case p.Ignored:
		return pb.Notify_NOTIFY_NOTHING, 0
	case !p.Quiet:
		return pb.Notify_NOTIFY_ALL, 0
	case p.Muting == state.Muting{MentionsOnly: true}:
		return pb.Notify_NOTIFY_MENTIONS, 0
	default:
		return pb.Notify_NOTIFY_QUIET, p.Muting.Until
	}
}
