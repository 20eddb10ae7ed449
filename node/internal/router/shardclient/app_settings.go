package shardclient

import (
	"cmp"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/internal/meta/apps"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// ApplySettings puts the app's settings into a command, and removes what an older node could not decode.
//
//nolint:gocyclo // a flat table
func ApplySettings(t *cluster.Table, app wire.AppID, command kernel.Command) {
	switch c := command.(type) {
	case *state.SendMessage:
		c.Files = knownFiles(t, c.Files)
		dropUnknownPriority(t, c)
		if len(c.Push) > 0 && !cluster.KnowsOutlets(t) {
			c.Push = nil
		}
		if rules := directChatRules(t, app, c.Conversation); rules != 0 {
			c.More = cmp.Or(c.More, &state.SendMore{})
			c.More.Rules = rules
		}
	case *state.EditMessage:
		c.Files = knownFiles(t, c.Files)
		c.More.Rules = directChatRules(t, app, c.Conversation)
	case *state.React:
		if !c.Remove { // a former friend can still remove a reaction, just as they can recall a message
			c.Rules = laterDirectChatRules(t, app, c.Conversation)
		}
	case *state.BeginCopy:
		ApplySettings(t, app, &c.BeginUpload)
	case *state.AppendMessage:
		c.Rules = directChatRules(t, app, c.Conversation)
	case state.DirectChatCommand:
		c.SetPairRules(directChatRules(t, app, wire.ConversationID(command.Subject().Root)))
	case *state.BeginUpload:
		c.Rules = directChatRules(t, app, c.Conversation)
	case *state.StartCall:
		c.Rules = directChatRules(t, app, c.Conversation)
	case *state.AnswerCall:
		c.Rules = directChatRules(t, app, c.Conversation)
	case *state.Pin:
		c.Rules = laterDirectChatRules(t, app, c.Conversation)
	case *state.SetMember:
		c.Rules = laterDirectChatRules(t, app, c.Conversation)
	case *state.Extend:
		c.Rules = directChatRules(t, app, c.Conversation)
	}
}

// dropUnknownPriority removes a priority before format level 13. Only LeanCloud's clients can send
// one then, and their messages carry nothing else in More.
func dropUnknownPriority(t *cluster.Table, c *state.SendMessage) {
	if c.Priority() != state.PriorityNormal && !cluster.Knows(t, 13) {
		c.More = nil
	}
}

// knownFiles drops file ids before format level 12. No upload exists then, but a hook could name one.
func knownFiles(t *cluster.Table, ids []string) []string {
	if len(ids) == 0 || !cluster.KnowsOperations(t) {
		return nil
	}
	return ids
}

// directChatRules returns the app's rules for direct chats, or 0 for another conversation.
func directChatRules(t *cluster.Table, app wire.AppID, id wire.ConversationID) state.PairRules {
	if !state.IsPair(id) || !cluster.KnowsChats(t) {
		return 0
	}
	return apps.ChatSettings(t, app).Pairs
}

// laterDirectChatRules is directChatRules for commands that have a Rules field only from format level 11.
func laterDirectChatRules(t *cluster.Table, app wire.AppID, id wire.ConversationID) state.PairRules {
	if !cluster.KnowsRules(t) {
		return 0
	}
	return directChatRules(t, app, id)
}

// applyJoinDefault applies the app's default join policy, for protocols in which a client cannot specify one.
func applyJoinDefault(t *cluster.Table, id wire.AppID, command kernel.Command) {
	if create, ok := command.(*state.CreateConversation); ok && create.Preset == state.PresetBasic {
		if app, _ := t.App(id); appsettings.ByInvitation(app.Settings) {
			create.Invited = true
		}
	}
}
