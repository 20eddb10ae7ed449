package client

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// MessageRef is a handle for one message.
type MessageRef struct {
	link         *link
	conversation wire.ConversationID
	id           wire.MessageID
}

// Message returns the handle of a message, whether it exists or not.
func (v *Conversation) Message(id wire.MessageID) MessageRef { return MessageRef{v.link, v.id, id} }

// Get returns the message as it is now.
func (m MessageRef) Get(ctx context.Context) (*Message, error) {
	found, err := MessageRefs{m.link, m.conversation, []wire.MessageID{m.id}}.Get(ctx)
	if len(found) == 0 {
		return nil, cmp.Or[error](err, wire.Errorf(wire.CodeNotFound, "get_messages", "the user can read no such message"))
	}
	return &found[0], nil
}

// Replace edits the message if its [Message.Edited] is still that, and returns it as it is afterwards.
// If somebody was faster, the error is wire.CodeConflict, and the message is theirs. After
// an error that may be retried the edit may have been made: Get tells.
func (m MessageRef) Replace(ctx context.Context, edited time.Time, d Draft) (*Message, error) {
	edit := d.edit(m.conversation, m.id)
	edit.IfEditedMillis = new(millisOf(edited))
	_, refused := write(ctx, m.link, m.conversation, edit)
	if refused != nil && wire.CodeOf(refused) != wire.CodeConflict {
		return nil, refused
	}
	now, err := m.Get(ctx)
	return now, cmp.Or(refused, err)
}

// React adds the user's reaction, or takes it back.
func (m MessageRef) React(ctx context.Context, emoji string, on bool) error {
	return onlyError(write(ctx, m.link, m.conversation, &pb.React{Conversation: string(m.conversation), Id: string(m.id), Emoji: emoji, Remove: !on}))
}

// Report reports the message to the app's moderators. Reporting it again has no effect.
func (m MessageRef) Report(ctx context.Context, reason string) error {
	return onlyError(read(ctx, m.link, &pb.Report{Conversation: string(m.conversation), Id: string(m.id), Reason: reason}))
}

// Reactors pages through who has reacted in one way.
func (m MessageRef) Reactors(ctx context.Context, emoji string, p Paging) (Listed[wire.UserID], error) {
	return listedUsers(read(ctx, m.link, &pb.ListReactors{Conversation: string(m.conversation), Id: string(m.id), Emoji: emoji, After: p.After, Limit: limitOf(p.Limit)}))
}

// Pin pins the message for all members, or takes the pin out.
func (m MessageRef) Pin(ctx context.Context, on bool) error {
	return onlyError(write(ctx, m.link, m.conversation, &pb.PinMessage{Conversation: string(m.conversation), Id: string(m.id), Unpin: !on}))
}

// Pinned returns the pinned messages, the oldest first.
func (v *Conversation) Pinned(ctx context.Context) ([]Message, error) {
	resp, err := read(ctx, v.link, &pb.ListPinned{Conversation: string(v.id)})
	return messagesOf(resp, v.id), err
}

func messagesOf(resp *pb.Response, id wire.ConversationID) []Message {
	return each(resp.GetMessages().GetMessages(), func(p *pb.Message) Message { return messageOf(p, string(id)) })
}

// Extension is a value that a member has attached to a message, or a change of one.
type Extension struct {
	Key, Value string
	Version    uint64 // 0: it is not there
	Removed    bool
	Compare    bool // of a change: only if it has that version
}

func extensionsOf(p *pb.Extensions) []Extension {
	return each(p.GetExtensions(), func(e *pb.Extension) Extension {
		return Extension{Key: e.GetKey(), Value: e.GetValue(), Version: e.GetVersion(), Removed: e.GetRemoved()}
	})
}

// Extensions returns all of the message's, by their keys.
func (m MessageRef) Extensions(ctx context.Context) ([]Extension, error) {
	resp, err := read(ctx, m.link, &pb.GetExtensions{Conversation: string(m.conversation), Id: string(m.id)})
	return extensionsOf(resp.GetExtensions()), err
}

// Extend makes up to 20 changes. It returns the extensions that it has left alone because they
// have another version, as they are.
func (m MessageRef) Extend(ctx context.Context, changes ...Extension) (lost []Extension, err error) {
	resp, err := write(ctx, m.link, m.conversation, &pb.SetExtensions{Conversation: string(m.conversation), Id: string(m.id), Changes: each(changes, func(e Extension) *pb.Extension {
		out := &pb.Extension{Key: e.Key, Value: e.Value, Removed: e.Removed}
		if e.Compare {
			out.Version = &e.Version
		}
		return out
	})})
	return extensionsOf(resp.GetExtensions()), err
}

// ClearExtensions removes all of them.
func (m MessageRef) ClearExtensions(ctx context.Context) error {
	return onlyError(write(ctx, m.link, m.conversation, &pb.SetExtensions{Conversation: string(m.conversation), Id: string(m.id), Clear: true}))
}

// Readers pages through who has read one of the user's own messages, or through the members
// in its audience who have not.
func (m MessageRef) Readers(ctx context.Context, haveRead bool, p Paging) (Listed[wire.UserID], error) {
	return listedUsers(read(ctx, m.link, &pb.ListReaders{Conversation: string(m.conversation), Id: string(m.id), Unread: !haveRead, After: p.After, Limit: limitOf(p.Limit)}))
}

// MessageRefs is a handle for up to 100 messages of one conversation.
type MessageRefs struct {
	link         *link
	conversation wire.ConversationID
	ids          []wire.MessageID
}

// Messages returns the handle of some messages.
func (v *Conversation) Messages(ids ...wire.MessageID) MessageRefs {
	return MessageRefs{v.link, v.id, ids}
}

// Get returns those that the user can read.
func (m MessageRefs) Get(ctx context.Context) (found []Message, _ error) {
	for ids := m.ids; ; {
		resp, err := read(ctx, m.link, &pb.GetMessages{Conversation: string(m.conversation), Ids: texts(ids)})
		page := messagesOf(resp, m.conversation)
		if found = append(found, page...); !resp.GetMessages().GetMore() || len(page) == 0 {
			return found, err
		}
		ids = ids[slices.Index(ids, page[len(page)-1].ID)+1:]
	}
}

// Hide deletes them for the user alone, on all devices and for as long as they stay a member.
func (m MessageRefs) Hide(ctx context.Context) error {
	return onlyError(write(ctx, m.link, m.conversation, &pb.HideMessages{Conversation: string(m.conversation), Ids: texts(m.ids)}))
}

// SendReceipts says that the user has read them. It changes no count of unread.
func (m MessageRefs) SendReceipts(ctx context.Context) error {
	return onlyError(read(ctx, m.link, &pb.SendReceipts{Conversation: string(m.conversation), Ids: texts(m.ids)}))
}

// Receipt is how many have read a message.
type Receipt struct {
	Conversation wire.ConversationID
	ID           wire.MessageID
	Seq          wire.Seq
	Read         int
	Audience     int // for how many it was when it was sent, without its sender
}

func receiptOf(p *pb.Receipt) Receipt {
	return Receipt{wire.ConversationID(p.GetConversation()), wire.MessageID(p.GetId()), wire.Seq(p.GetSeq()), int(p.GetRead()), int(p.GetAudience())}
}

// Receipts counts the readers of those that are the user's own, and ask for it.
func (m MessageRefs) Receipts(ctx context.Context) ([]Receipt, error) {
	resp, err := read(ctx, m.link, &pb.GetReceipts{Conversation: string(m.conversation), Ids: texts(m.ids)})
	return each(resp.GetReceipts().GetReceipts(), receiptOf), err
}
