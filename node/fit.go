package node

import (
	"cmp"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/native"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// translate makes a command of a request of the native protocol.
func translate(apps *cluster.Table, asker native.Asker, req *pb.Request) (change native.Change, ok bool, err error) {
	return native.Translate(asker, req, func(c kernel.Command) { fit(apps, asker.App, c) })
}

// encodeOfDoor encodes a command of another dialect's door.
func encodeOfDoor(apps *cluster.Table, h kernel.Header, c kernel.Command) (native.Change, error) {
	fit(apps, h.App, c)
	invite(apps, h.App, c)
	return native.Encode("", c.Subject().Root, h, c)
}

// fit puts into a command of any door what the app wants, since apply reads no settings, and
// takes out what some node would stop at.
func fit(apps *cluster.Table, app wire.AppID, command kernel.Command) {
	switch c := command.(type) {
	case *state.SendMessage:
		if len(c.Push) > 0 && !cluster.KnowsOutlets(apps) {
			c.Push = nil
		}
		if rules := pairRules(apps, app, c.Conversation); rules != 0 {
			c.More = cmp.Or(c.More, &state.SendMore{})
			c.More.Rules = rules
		}
	case *state.EditMessage:
		c.More.Rules = pairRules(apps, app, c.Conversation)
	case *state.Extend:
		c.Rules = pairRules(apps, app, c.Conversation)
	}
}

// pairRules returns what an app wants of a conversation, if it is a pair.
func pairRules(apps *cluster.Table, app wire.AppID, id wire.ConversationID) state.PairRules {
	if !state.IsPair(id) || !cluster.KnowsChats(apps) {
		return 0
	}
	return chatSettings(apps, app).Pairs
}
