package client

import (
	"context"
	"time"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

const opSend = "message.send"

// Draft is a message to be sent.
type Draft struct {
	Body        []byte // at most wire.MaxBodyBytes
	ContentType string // the app's; empty: text
	Mentions    []wire.UserID
	MentionAll  bool
	Targets     []wire.UserID // only for these members, at most 100

	// Token, if it is not nil, gets the message's token when the sending begins.
	// A token that is set already is used again, see Token.
	Token *Token

	// Transient makes it a message that reaches only those who are online, is
	// not stored and may be dropped. It is sent once: when the connection is
	// lost before the answer, the call fails.
	Transient bool

	// Push is what devices show whose users are away: a text, or push data in JSON, of
	// at most wire.MaxBodyBytes. Empty: the app's own notice.
	Push string
	// PushOptions change the message's push notification. Nil: no change.
	PushOptions *PushOptions
	// Poll makes the message a poll, instead of Body, ContentType and Elements.
	Poll *Poll
	// DisappearAfter has the message deleted this long after it is sent, rounded up to seconds, or
	// earlier if the conversation says so.
	DisappearAfter time.Duration

	// Priority matters in a room with a budget: see [LiveRoom.SetBudget].
	Priority Priority

	Elements []Element // instead of Body and ContentType

	// ClientID is the sender's own id, of at most 64 bytes. For a day, a second message of
	// theirs with it into this conversation is the first one again, from any client.
	ClientID string

	// NoWait makes the send fail with wire.CodeLimit where it would wait for slow mode or a rate limit.
	// The error's RetryAfter says for how long.
	NoWait bool

	// ReportDuplicate makes the send set [Sent.Duplicate]. Without it, a repeated send returns the same Sent as the first.
	ReportDuplicate bool

	Custom   []byte         // the app's, at most 2 KiB; in an edit, nil leaves it as it is
	ReplyTo  wire.MessageID // a message that the user can read
	Quote    string         // a part of its text, at most 512 bytes
	Thread   wire.MessageID // it is a reply in the thread of this message
	Traits   Trait
	Platform string
}

// Text is a draft of plain text.
func Text(text string) Draft { return Draft{Body: []byte(text)} }

// Sent is where a message that was sent stands.
type Sent struct {
	ID     wire.MessageID
	Seq    wire.Seq
	Offset wire.Offset
	Time   time.Time

	// Duplicate means that nothing was stored now, and the other fields are those of an earlier send with
	// the same client id or token. That may be this one, if it was retried after a lost response.
	// It is set only with [Draft.ReportDuplicate].
	Duplicate bool
}

// Message is a message as it is now.
type Message struct {
	ID           wire.MessageID
	Seq          wire.Seq
	Offset       wire.Offset
	Conversation wire.ConversationID
	From         wire.UserID
	Time         time.Time
	Body         []byte
	ContentType  string
	Mentions     []wire.UserID
	MentionAll   bool
	Targets      []wire.UserID
	Edited       time.Time // zero: as it was sent
	Recalled     bool      // the body is empty
	Transient    bool

	// Notify means that the message should alert the user, by the rules of push notifications. Only a
	// [MessageStream] sets it.
	Notify bool

	Extras
}

// Text returns what the message says, if it is a text: the body of a plain one, or
// the text in one that an SDK of LeanMessage has sent, whose body is JSON. Of other
// messages of those SDKs, such as pictures, it returns the text beside them and
// false.
func (m *Message) Text() (string, bool) {
	if m.Recalled {
		return "", false
	}
	return wire.TextOf(m.ContentType, m.Body)
}

// messageOf reads a message; where the frame does not name the conversation,
// it is the given one.
func messageOf(p *pb.Message, conversation string) Message {
	if p.GetConversation() != "" {
		conversation = p.GetConversation()
	}
	return Message{
		ID: wire.MessageID(p.GetId()), Seq: wire.Seq(p.GetSeq()), Offset: wire.Offset(p.GetOffset()),
		Conversation: wire.ConversationID(conversation), From: wire.UserID(p.GetFrom()), Time: timeOf(p.GetTimestampMillis()),
		Body: p.GetBody(), ContentType: p.GetContentType(),
		Mentions: idsOf(p.GetMentions()), MentionAll: p.GetMentionAll(), Targets: idsOf(p.GetTargets()),
		Edited: timeOf(p.GetEditedMillis()), Recalled: p.GetRecalled(), Transient: p.GetTransient(), Notify: p.GetNotify(), Extras: extrasOf(p),
	}
}

// Send sends a message and waits until it is on the disks of a majority. It is
// sent again, harmlessly, until there is an answer or ctx is done; after the
// latter the message may or may not have been sent.
func (v *Conversation) Send(ctx context.Context, d Draft) (Sent, error) {
	payload, err := encodeSend(v.id, d)
	if err != nil {
		return Sent{}, err
	}
	resp, err := v.link.do(ctx, v.sendCommand(payload, d))
	if err != nil {
		return Sent{}, err
	}
	return v.sent(resp, d.ReportDuplicate)
}

// SendAsync is Send without waiting for the answer: done gets it, once. It
// waits only while 255 messages of the conversation have no answer, or too many
// calls of the client. Messages are sent in the order of the calls. done is
// called on one of the client's goroutines, or on the caller's when the message
// could not be sent at all; it must not wait, but may send.
func (v *Conversation) SendAsync(ctx context.Context, d Draft, done func(Sent, error)) {
	payload, err := encodeSend(v.id, d)
	if err != nil {
		done(Sent{}, err)
		return
	}
	report := d.ReportDuplicate // so that the callback does not keep the draft
	v.link.startAsync(ctx, v.sendCommand(payload, d), func(resp *pb.Response, err error) {
		if err != nil {
			done(Sent{}, err)
			return
		}
		done(v.sent(resp, report))
	})
}

func (v *Conversation) sendCommand(payload []byte, d Draft) command {
	cmd := command{op: opSend, payload: payload, lane: string(v.id), numbered: !d.Transient, once: d.Transient, noWait: d.NoWait}
	if cmd.numbered {
		cmd.token = d.Token
	}
	return cmd
}

func (v *Conversation) sent(resp *pb.Response, reportDuplicate bool) (Sent, error) {
	p := resp.GetSent()
	if p == nil {
		return Sent{}, wrongAnswer(opSend, resp)
	}
	v.link.seen.note(string(v.id), wire.Offset(p.GetOffset()))
	return Sent{
		ID: wire.MessageID(p.GetId()), Seq: wire.Seq(p.GetSeq()),
		Offset: wire.Offset(p.GetOffset()), Time: timeOf(p.GetTimestampMillis()), Duplicate: reportDuplicate && p.GetDuplicate(),
	}, nil
}

// Edit replaces a message, whatever it has become meanwhile: see [MessageRef.Replace]. Of the
// draft, the body, its type, the elements, the custom data and the mentions count.
func (v *Conversation) Edit(ctx context.Context, id wire.MessageID, d Draft) error {
	_, err := v.link.change(ctx, "message.edit", v.id, &pb.Request{Op: &pb.Request_EditMessage{EditMessage: d.edit(v.id, id)}})
	return err
}

// Recall empties a message of the user, for everybody and for good.
func (v *Conversation) Recall(ctx context.Context, id wire.MessageID) error {
	_, err := v.link.change(ctx, "message.recall", v.id, &pb.Request{Op: &pb.Request_RecallMessage{
		RecallMessage: &pb.RecallMessage{Conversation: string(v.id), Id: string(id)},
	}})
	return err
}
