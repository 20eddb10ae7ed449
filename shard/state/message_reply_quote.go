package state

import (
	"strings"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A quote is a copy, so that a reply is shown without another read. The quoted message knows
// where its copies are: they go when it is recalled, deleted or replaced, or expires.

// maxQuotes is how often one message is quoted.
const maxQuotes = 1000

// reply finds the message that is replied to.
func (m *MessageMore) reply(t *txn, conv *conversation) kernel.Result {
	if m.ReplyTo == "" {
		return kernel.Result{}
	}
	_, to, r := changeable(t, t.Header, conv.id(), m.ReplyTo)
	if r != kernel.None {
		return kernel.Refuse(r, "the message that is replied to is not there")
	}
	if m.ReplySeq = to.Seq; m.Quote == "" {
		return kernel.Result{}
	}
	conv.loadStreamText(t, to)
	switch text, _ := wire.TextOf(ShownType(to.ContentType), to.Body); {
	case !strings.Contains(text, m.Quote): // so nobody puts words into another's mouth, and a quote has passed the app's gates
		return kernel.Refuse(kernel.Invalid, "the quote is no part of the text that is replied to")
	case len(to.Targets) > 0 && to.From != t.Header.Actor:
		return kernel.Refuse(kernel.Forbidden, "only its sender quotes a message that is for some members")
	case countRows(t, asideKey(conv.scope, to.Seq, asideQuote), maxQuotes) == maxQuotes:
		return kernel.Refuse(kernel.Limit, "the message is quoted as often as it may be: reply without a quote")
	default:
		return kernel.Result{}
	}
}

// noteQuote tells the message that a new one quotes, if it quotes one.
func noteQuote(t *txn, s kernel.Scope, m *Message) {
	if m.More != nil && m.More.Quote != "" {
		t.Put(appendSeq(asideKey(s, m.More.ReplySeq, asideQuote), m.Seq), marker())
	}
}

// unquote takes a message's words out of the replies to it, and returns those.
func unquote(t *txn, c *conversation, m *Message) (replies []wire.Seq) {
	prefix := asideKey(c.scope, m.Seq, asideQuote)
	for _, key := range keysOf(t, prefix, kernel.PrefixEnd(prefix), maxQuotes) {
		seq := wire.Seq(kernel.LastNumber(key))
		dropQuote(t, c, seq)
		t.Delete(key)
		replies = append(replies, seq)
	}
	return replies
}

// unquoteEditor removes the quotes of a message whose editor an edit replaces. They may have that
// editor's words, which would then pass for somebody else's.
func unquoteEditor(t *txn, c *conversation, m *Message) {
	if m.More == nil || m.More.Editor == "" || m.More.Editor == t.Header.Actor || !t.AtLevel(notificationsLevel) {
		return
	}
	for _, seq := range unquote(t, c, m) {
		c.noteRewritten(t, seq)
	}
}

// dropQuote removes the quote from a reply.
func dropQuote(t *txn, c *conversation, seq wire.Seq) {
	if reply := loadMessage(t, c.scope, seq); reply != nil && reply.More != nil {
		reply.changeMore().Quote = ""
		c.writeMessage(t, reply)
	}
}

// ShownType returns a stored content type as clients of the native protocol know it.
func ShownType(stored string) string {
	if stored == PlainContent {
		return ""
	}
	return stored
}
