package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// loadWill reads a user's will; nil when there is none.
func loadWill(r kernel.Reader, s kernel.Scope) *willRow {
	b := r.Get(s.Key(nil, tableWill))
	if b == nil {
		return nil
	}
	row, err := decodeWillRow(b)
	if err != nil {
		r.Fail(err)
		return nil
	}
	return &row
}

func (c *SetWill) apply(t *txn, h *kernel.Header) kernel.Result {
	switch {
	case len(c.Body) > wire.MaxBodyBytes:
		return kernel.Refuse(kernel.Limit, "the will's body is too large")
	case len(c.ContentType) > maxContentType:
		return kernel.Refuse(kernel.Limit, "the will's content type is too long")
	case len(c.Mentions) > MaxMentions:
		return kernel.Refuse(kernel.Limit, "too many mentions")
	}
	key := userScope(h.App, c.User).Key(nil, tableWill)
	if c.Conversation == "" {
		t.Delete(key)
		return kernel.Result{Timestamp: t.Stamp}
	}
	row := willRow{
		Session: c.Session, Node: c.Node, Conversation: c.Conversation, ContentType: c.ContentType, Body: c.Body,
		NoteMore: c.more(),
	}
	t.Put(key, row.encode(nil))
	return kernel.Result{Timestamp: t.Stamp}
}

// fireWill moves the user's will, if he left one, to the outbox.
func (u *user) fireWill(t *txn) kernel.Refusal {
	will := loadWill(t, u.scope)
	if will == nil {
		return kernel.None
	}
	o := kernel.OutboxRow{
		OutboxRef: kernel.OutboxRef{
			Kind: OutboxWill, App: u.scope.App, Conversation: will.Conversation, User: u.id, Version: u.head.Wills + 1,
		},
		OutboxNote: kernel.OutboxNote{On: true, At: t.Stamp, ContentType: will.ContentType, Body: will.Body, NoteMore: will.NoteMore},
	}
	if t.OutboxFullFor(&o.OutboxRef) {
		return kernel.Backlogged
	}
	u.head.Wills++
	u.write(t)
	t.Delete(u.scope.Key(nil, tableWill))
	t.Note(&o)
	return kernel.None
}

// takeWill sends a user's will to the conversation. It is transient: told to who
// is there, never stored; only its version is kept, so that it is told once.
func takeWill(t *txn, o *kernel.OutboxRow) bool {
	s := conversationScope(o.App, o.Conversation)
	if !t.News(&o.OutboxRef) {
		return false
	}
	c := t.conversation(s)
	if c.live(t.Stamp) != kernel.None {
		return false
	}
	if r, _ := estranged(t, s, o.User, PairFriendsOnly); r != kernel.None || c.speechOf(t, o.User) != kernel.None {
		return false
	}
	if t.told != nil {
		t.told.Transients = append(t.told.Transients, Transient{
			Log: c.log(),
			Message: &Message{
				ID: o.ID, Imported: o.ID != "", From: o.User, Timestamp: o.At, ContentType: o.ContentType, Body: o.Body,
				Mentions: o.Mentions, MentionAll: o.MentionAll,
			},
		})
	}
	return true
}
