package state

import (
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// MemberSettings is everything that a member has chosen for one chat. It is the one form in which these settings
// pass from the member's row to chat lists, push notifications, exports and clients.
//
// The first four fields are stored in released fields of [Member], [MemberMore] and [ChatPreview], and this file
// converts them. Add a new setting to [MemberOptions], which those structs carry whole.
type MemberSettings struct {
	Quiet    bool // no push notifications
	Ignored  bool // new messages do not update the chat in the member's list
	Muting   Muting
	Archived bool // the chat is left out of the member's unread totals, and pushes only mentions

	Options MemberOptions
}

// MemberOptions holds the [MemberSettings] that are newer than format level 22. It must stay comparable. A topic
// has the options of its community.
type MemberOptions struct{}

// fields must have a [taggedField] for each option, and nothing else.
func (*MemberOptions) fields(*fieldCodec) {}

// Settings returns the member's settings.
func (m *Member) Settings() MemberSettings {
	more := m.more()
	return MemberSettings{Quiet: m.Quiet, Ignored: more.Ignores, Muting: more.Muting, Archived: more.Archived, Options: more.Options}
}

// SetSettings changes m, but stores nothing. It leaves More nil if it can, because that decides the row's version.
func (m *Member) SetSettings(s MemberSettings) {
	if m.Quiet = s.Quiet; m.Settings() != s {
		more := m.more()
		more.Ignores, more.Muting, more.Archived, more.Options = s.Ignored, s.Muting, s.Archived, s.Options
		m.More = &more
	}
}

// Settings returns the member's settings. Ignored and Muting are known only to a full preview.
func (g *ChatPreview) Settings() MemberSettings {
	return MemberSettings{Quiet: g.Quiet, Ignored: g.Ignored, Muting: g.Muting, Archived: g.Archived, Options: g.Options}
}

// standing returns the settings that the member's own slot stores with the chat, to filter and count by them.
func (s MemberSettings) standing() Standing {
	return Standing{Quiet: s.Quiet, Archived: s.Archived, Options: s.Options}
}

// exported returns the settings as fields of a user's export. The cleared history has its released position among them.
func (s MemberSettings) exported(clearedSeq wire.Seq) record.Record {
	return record.Record{"notifications_off", s.Quiet, "ignored", s.Ignored, "archived", s.Archived, "cleared_up_to_seq", clearedSeq}.
		With(s.Muting.exported()...)
}

func (m *Muting) exported() record.Record {
	return record.Record{"notifications_off_until", record.Time(m.Until), "mentions_only", m.MentionsOnly}
}

// changeSettings applies a command that changes the actor's settings for a chat in their list. A topic has none of
// its own, and is refused with the given text.
func changeSettings(t *txn, topicRefusal string, change func(*MemberSettings)) kernel.Result {
	conv, m, r := actorAsMember(t)
	if r.Refusal != kernel.None {
		return r
	}
	if conv.isTopic() {
		return kernel.Refuse(kernel.Invalid, topicRefusal)
	}
	s := m.Settings()
	if change(&s); s == m.Settings() {
		return kernel.Result{Existed: true}
	}
	m.SetSettings(s)
	t.writeMember(conv.scope, m)
	listing{conv, t}.updateMembers(m.User)
	return kernel.Result{}
}

// Archive moves a chat into the actor's archive, or out of it.
type Archive struct {
	Conversation wire.ConversationID
	Off          bool
}

func (*Archive) Kind() kernel.Kind         { return kindArchive }
func (c *Archive) Subject() kernel.Subject { return ofConversation(c.Conversation) }
func (c *Archive) Append(b []byte) []byte  { return appendFields(b, c) }
func (c *Archive) Decode(in *bin.Reader)   { readFields(in, c) }
func (c *Archive) fields(f *fieldCodec)    { f.values(&c.Conversation, &c.Off) }

func (c *Archive) apply(t *txn, _ *kernel.Header) kernel.Result {
	return changeSettings(t, "a topic is not in the chat list: archive its community", func(s *MemberSettings) { s.Archived = !c.Off })
}
