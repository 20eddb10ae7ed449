package chat

import (
	"cmp"
	"encoding/json"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// show translates a chat with a full glance.
func (c *chat) show(labels *state.Labels) *pb.Chat {
	g := &c.glance
	out := &pb.Chat{
		Conversation: string(c.Conversation), Kind: pb.Kind(g.Preset), Preset: pb.Preset(g.Template), Peer: string(g.Peer), MemberCount: g.Members,
		Title:  cmp.Or(titleOf(c.peer.Person), g.Name, string(c.Conversation)),
		Avatar: c.peer.GetProfile().GetAvatar(), Unread: c.Unread, ReadSeq: uint64(g.Read), LastOffset: uint64(g.Offset),
		ActiveMillis: max(c.Active, c.Drafted), Notify: pb.Notify_NOTIFY_ALL, Pinned: c.Pinned, Marks: c.Marks, Folders: labels.Names(c.Labels), Deleted: c.Absent,
	}
	if g.Avatar != nil {
		_ = json.Unmarshal(g.Avatar, &out.Avatar) // an app may keep what it likes under that name
	}
	if c.Draft != "" {
		out.Draft, out.DraftMillis = c.Draft, c.Drafted
	}
	if g.Ignored {
		out.Notify = pb.Notify_NOTIFY_NOTHING
	} else if c.Quiet {
		out.Notify = pb.Notify_NOTIFY_QUIET
	}
	if g.Last != nil {
		out.Last = protocol.Message(g.Last)
	}
	for _, m := range g.Mentions {
		out.Mentions = append(out.Mentions, &pb.Mention{Seq: uint64(m.Seq), Named: m.Named, All: m.All})
	}
	return out
}

// titleOf returns the title of the direct chat with a person.
func titleOf(p *pb.Person) string {
	return cmp.Or(p.GetContact().GetRemark(), p.GetProfile().GetName(), p.GetUser())
}

// showAll translates as many chats as fit into a frame, and tells whether it has cut others off.
func showAll(chats []*chat, labels *state.Labels) (shown []*pb.Chat, cut bool) {
	size := 0
	for _, one := range chats {
		if size > wire.MaxPageBytes/2 {
			return shown, true
		}
		shown = append(shown, one.show(labels))
		size += proto.Size(shown[len(shown)-1])
	}
	return shown, false
}

// totals adds the warm chats to the totals of the settled ones.
func totals(all state.Totals, warm iter.Seq[*chat]) *pb.Totals {
	for one := range warm {
		all.Add(one.Standing)
	}
	return &pb.Totals{Unread: all.Unread, Loud: all.Loud}
}
