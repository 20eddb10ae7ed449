package state

import (
	"slices"

	"github.com/quorate/quorate/internal/emoji"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A service and the [BroadcastLog] are official conversations: their readers are strangers to each other. So a reader
// sees no other reader's id, and no text that another reader has attached to a message. These rules apply when data is
// read, so they also cover what earlier releases stored. The app sees everything. The owner and managers whom the app
// has appointed can list the subscribers.

// privateAccountsLevel is the format level from which commands enforce these rules too, and from which service threads
// follow their service (see service_thread.go).
const privateAccountsLevel = 23

func (p Preset) isOfficial() bool { return p == PresetSystem || p == PresetBroadcast }

// guardsReaders reports whether commands must enforce the rules of an official conversation.
func (c *conversation) guardsReaders(t *txn) bool {
	return c.info.Policy.Preset.isOfficial() && t.AtLevel(privateAccountsLevel)
}

// ConcealsOthers reports whether the reader, whose access this is, may not learn who else reads the conversation.
func (a *Access) ConcealsOthers(reader wire.UserID) bool {
	return reader != "" && a.Policy.Preset.isOfficial() && a.Role < RoleManager
}

// scanUsers is [scanAfter] for rows whose key ends with a user's id. If other users are concealed from the reader, it
// visits only the reader's own row.
func (c conversationView) scanUsers(reader wire.UserID, prefix []byte, after wire.UserID, visit func(wire.UserID, []byte) bool) {
	if !c.concealed {
		scanAfter(c.v, prefix, after, visit)
	} else if value := c.v.Get(append(prefix, reader...)); value != nil && reader > after {
		visit(reader, value)
	}
}

// refuseNamingSubscribers refuses an ordinary subscriber who adds or invites users by id, because the result would tell
// whether they are subscribers. The policy may still let that subscriber share an invite link.
func (c *conversation) refuseNamingSubscribers(t *txn) kernel.Result {
	if c.guardsReaders(t) && c.checkRole(t, t.Header.Actor, WhoManager) != kernel.None {
		return kernel.Refuse(kernel.Forbidden, "only the app and managers add or invite subscribers by id: share an invite link instead")
	}
	return kernel.Result{}
}

// isOthersThread reports whether id names the service thread of another user. Anybody can compute that id. So the user
// gets the same refusal whether the thread exists or not.
func isOthersThread(id wire.ConversationID, user wire.UserID) bool {
	_, isThread := ServiceOf(id)
	return isThread && user != "" && !isThreadOf(id, user)
}

// For returns a message of a conversation with the given preset as a user sees it. The empty user is the app. In an
// official conversation, the result names no other target, and has only the reactions that are emoji. The result is a
// copy if it differs from m.
func (m *Message) For(user wire.UserID, p Preset) *Message {
	if m == nil || user == "" || !p.isOfficial() {
		return m
	}
	hasText := m.More != nil && slices.ContainsFunc(m.More.Reactions, isTextReaction)
	if !hasText && len(m.Targets) < 2 {
		return m
	}
	shown := *m
	if len(m.Targets) > 1 && user != m.From {
		shown.Targets = []wire.UserID{user}
	}
	if hasText {
		shown.changeMore().Reactions = slices.DeleteFunc(slices.Clone(m.More.Reactions), isTextReaction)
	}
	return &shown
}

func isTextReaction(r Reaction) bool { return !emoji.Is(r.Emoji) }

// forStranger is the part of [Entry.For] that applies to a user who reads an official conversation. Counts of reactions
// and votes still arrive, but without their actor.
func (e *Entry) forStranger(user wire.UserID) *Entry {
	own := e.Actor == user
	switch {
	case e.Kind == EntryReacted && isTextReaction(e.Reaction()), e.Kind == EntryExtended && e.Actor != "" && !own:
		return nil
	case len(e.Users) > 0 && !own && !slices.Contains(e.Users, user):
		return nil
	}
	shown := *e
	shown.Message = e.Message.For(user, PresetSystem)
	switch {
	case own, e.Kind == EntryMessage, e.Kind == EntryEdited: // whoever may write there is known to the readers
	case len(e.Users) > 0:
		shown.Users = []wire.UserID{user}
	case e.Kind == EntryVoted:
		shown.Actor, shown.Changed = "", nil
	default:
		shown.Actor = ""
	}
	return &shown
}
