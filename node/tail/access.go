package tail

import (
	"errors"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Grant is the result of checking whether a user may follow a log. If they may, it describes the log's position.
type Grant struct {
	Refusal kernel.Refusal
	Last    wire.Offset // the log's last offset
	Floor   wire.Offset // entries up to this offset are no longer stored
	From    wire.Offset // the user sees only entries after this offset
	Read    wire.Seq    // the last message that the user has read
	Notices bool        // members see membership notifications
	Present bool        // the hub counts the log's viewers (chat rooms)

	// Only [FeedGrants] sets these. See [Started].
	Face *state.Face
	List string
}

// Access checks in the state of a hub's replica whether a user may follow a log.
type Access func(log state.LogKey, user wire.UserID) (Grant, error)

// GrantOf checks whether a user may follow a log, and from which offset. Only its owner may follow a user log, except
// for the profile feed. An empty user stands for the app.
func GrantOf(st *state.Queries, log state.LogKey, user wire.UserID) (Grant, error) {
	if log.Conversation == "" {
		if user != log.User && log.Pulse != state.FeedProfile { // a profile feed carries only the public name and avatar
			return Grant{Refusal: kernel.Forbidden}, nil
		}
		at, err := st.Last(log)
		return Grant{Last: at.Last, Floor: at.Floor, Notices: true}, err
	}
	a, read, err := st.CanFollow(log.App, log.Conversation, user)
	if refused, ok := errors.AsType[*kernel.RefusedError](err); ok {
		return Grant{Refusal: refused.Refusal}, nil
	}
	if err != nil {
		return Grant{}, err
	}
	return Grant{
		Last: a.Last, Floor: a.Floor, From: max(a.First, 1) - 1, Read: read,
		Notices: a.Policy.Notices, Present: a.Policy.Preset == state.PresetRoom,
	}, nil
}
