package chat

import (
	"cmp"
	"encoding/json"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// A chat combines the row from the user's slot with the preview from the conversation's slot. A row is settled if it is
// current. Otherwise the preview has the newer state.
type chat struct {
	row     state.ChatRow
	preview state.ChatPreview
	full    bool // the preview has all fields needed for display

	// The peer's name and avatar, and the user's remark on the peer. They are set only for a direct chat with a full
	// preview.
	face   versionedFace
	remark string
}

func chatsOf(rows []state.ChatRow) []*chat {
	chats := make([]*chat, len(rows))
	for i := range rows {
		chats[i] = &chat{row: rows[i]}
	}
	return chats
}

func (c *chat) hasPreview() bool { return c.preview.Conversation != "" }

// gone reports whether the user is not in the conversation any more.
func (c *chat) gone() bool { return c.preview.Refusal != kernel.None }

// isExcluded reports whether a freshly read chat must be omitted from a list with the given filter.
func (c *chat) isExcluded(filter state.ChatFilter) bool {
	row := c.current()
	return c.gone() || filter.Excludes(&row)
}

// standing returns the chat's latest activity time and unread counts. The activity time never decreases.
func (c *chat) standing() state.Standing {
	if !c.hasPreview() {
		return c.row.Standing
	}
	s := c.preview.Standing
	s.Active = max(s.Active, c.row.Active)
	return s
}

// settings returns the member's settings. Without a preview, only those in the row are known.
func (c *chat) settings() state.MemberSettings {
	s, standing := c.preview.Settings(), c.standing()
	s.Archived, s.Options = standing.Archived, standing.Options
	return s
}

// current returns the row as it would be stored now.
func (c *chat) current() state.ChatRow {
	row := c.row
	row.Standing = c.standing()
	return row
}

func (c *chat) position() string {
	row := c.current()
	return row.Place()
}

func (c *chat) isUnsettled() bool { return c.row.Joined != 0 && !c.row.Settled() && !c.gone() }

// isFollowed reports whether a watch has to subscribe to the chat's log.
func (c *chat) isFollowed() bool { return c.isUnsettled() && !c.preview.Pushed }

// isAhead reports whether the preview is newer than the stored row.
func (c *chat) isAhead() bool {
	unstored := c.preview.Dirty && c.preview.Revision() > c.row.Revision
	return c.row.Joined != 0 && (unstored || !c.row.Settled() || c.standing() != c.row.Standing)
}

// covers reports whether the preview already includes a stored change.
func (c *chat) covers(stored *state.ListChange) bool {
	return c.preview.Pushed && stored.Cold == c.row.Joined && stored.Revision <= c.preview.Revision()
}

// erasedPeerTitle is the title for clients that do not support the PeerErased flag.
const erasedPeerTitle = "Deleted user"

// toProto converts a chat with a full preview to its protocol form.
func (c *chat) toProto(labels *state.Labels) *pb.Chat { return c.toProtoInto(new(chatBuffer), labels) }

// chatBuffer is reusable memory for a converted chat.
type chatBuffer struct {
	chat pb.Chat
	last pb.Message
}

// toProtoInto is like toProto, but overwrites s instead of allocating.
func (c *chat) toProtoInto(s *chatBuffer, labels *state.Labels) *pb.Chat {
	g, row, out := &c.preview, c.current(), &s.chat
	*out = pb.Chat{
		Conversation: string(row.Conversation), Kind: pb.Kind(g.Preset), Preset: pb.Preset(g.Template), Peer: string(g.Peer), MemberCount: g.Members,
		Title: cmp.Or(peerTitle(g.Peer, c.face.Face, c.remark), g.Name, c.fallbackTitle()), Account: string(c.account()),
		Avatar: c.face.Avatar, Unread: row.Unread, ReadSeq: uint64(g.Read), LastOffset: uint64(g.Offset),
		ActiveMillis: max(row.Active, row.Drafted), Pinned: row.Pinned, Marks: row.Marks, Folders: labels.Names(row.Labels), Deleted: row.IsAbsent(),
	}
	out.UnreadThreads, out.MentionedThreads = uint32(row.Nested.Threads), uint32(row.Nested.MentionedThreads)
	out.UnreadTopics, out.MentionedTopics = uint32(row.Nested.Topics), uint32(row.Nested.MentionedTopics)
	if g.Members < 2 && state.IsPair(row.Conversation) { // only an erasure removes a member
		out.PeerErased, out.Title, out.Peer, out.Avatar = true, erasedPeerTitle, "", ""
	} else if g.Peer != "" {
		out.PeerVersion = peerVersion(g.Peer, c.face.Face, c.remark)
	}
	if g.Avatar != nil {
		_ = json.Unmarshal(g.Avatar, &out.Avatar) // the app may store any value in this property
	}
	if row.Draft != "" {
		out.Draft, out.DraftMillis = row.Draft, row.Drafted
	}
	protocol.ShowSettings(out, c.settings())
	if g.Last != nil {
		out.Last = protocol.MessageInto(&s.last, g.Last)
	}
	for _, m := range g.Mentions {
		out.Mentions = append(out.Mentions, &pb.Mention{Seq: uint64(m.Seq), Named: m.Named, All: m.All})
	}
	return out
}

// chatsToProto converts as many chats as fit in a frame, and reports whether it omitted any.
func chatsToProto(chats []*chat, labels *state.Labels) (shown []*pb.Chat, cut bool) {
	size := 0
	for _, one := range chats {
		if len(shown) > 0 {
			size += proto.Size(shown[len(shown)-1])
		}
		if size > wire.MaxPageBytes/2 {
			return shown, true
		}
		shown = append(shown, one.toProto(labels))
	}
	return shown, false
}

// totals returns the stored unread totals, adjusted for the previews of the given chats.
func totals(stored state.Totals, chats iter.Seq[*chat]) *pb.Totals {
	var replaced state.Totals
	for one := range chats {
		if one.row.Joined != 0 {
			stored.Add(one.standing())
		}
		if one.row.Settled() {
			replaced.Add(one.row.Standing)
		}
	}
	return &pb.Totals{
		Unread: stored.Unread - replaced.Unread, Loud: stored.Loud - replaced.Loud,
		UnreadThreads: stored.Threads - replaced.Threads, UnreadTopics: stored.Topics - replaced.Topics,
	}
}
