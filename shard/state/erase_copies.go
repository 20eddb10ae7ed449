package state

import (
	"bytes"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Some rows survive an erasure, but hold a copy of deleted content, such as a quote. From format level 11, an erasure
// scrubs those rows, which means that it removes the copy.
//
// Most rules in this file do not look for the user's id. They look for the placeholder [Erased], or for an original
// that no longer exists. So the rules also match copies that are unrelated to the current erasure. Older releases left
// such copies behind when they erased or trimmed data, and a later erasure in the same app removes them.

// scrubber finds such copies. The functions for [rowKind.scrub] are its methods.
type scrubber struct {
	*Erasure

	rows kernel.Reader
}

// Scrubs reports whether [Erase] would keep a row but remove a copy from the row, as Erase does from format level 11.
// Scrubs reads related rows from r, which must not be in the middle of a scan.
func (e *Erasure) Scrubs(r kernel.Reader, key, value []byte) bool {
	s := scrubber{e, r}
	return s.scrubbed(key, value) != nil
}

// scrubbed returns a row's value without the copy, or nil if the row holds no copy.
func (s *scrubber) scrubbed(key, value []byte) []byte {
	scrub := rowKindOf(kernel.KeyTable(key)).scrub
	if scrub == nil {
		return nil
	}
	if o, ok := OwnerOf(key); ok && o.App == s.App {
		return scrub(s, &o, value)
	}
	return nil
}

// scrub rewrites a row if it holds a copy, and reports whether it did.
func (e *Erasure) scrub(t *txn, r Row) bool {
	value := (&scrubber{e, t}).scrubbed(r.Key, r.Value)
	if value == nil {
		return false
	}
	t.Put(r.Key, value)
	if o, _ := OwnerOf(r.Key); o.table == tableMessage {
		if c := t.conversation(o.conversationScope()); c != nil { // during a restore, the conversation might not exist yet
			c.noteRewritten(t, wire.Seq(kernel.LastNumber(r.Key)))
			c.dropSearchFilter(t, wire.Seq(kernel.LastNumber(r.Key)))
			listUpdater{c, t}.invalidate()
		}
	}
	return true
}

func (o *RowOwner) conversationScope() kernel.Scope { return conversationScope(o.App, o.Conversation) }

// namesErased reports whether a user is being erased and the value contains [Erased]. It is a cheap precheck that
// avoids decoding most values.
func (s *scrubber) namesErased(value []byte) bool {
	return s.User != "" && bytes.Contains(value, []byte(Erased))
}

// orphanedQuote removes a quote of a message that no longer exists. Before level 11, retention left such quotes behind.
func (s *scrubber) orphanedQuote(o *RowOwner, value []byte) []byte {
	if s.User == "" || len(value) == 0 || value[0] < messageVersionMore {
		return nil
	}
	m, err := decodeMessage(o.Conversation, 0, value)
	if err != nil || m.More == nil || m.More.Quote == "" {
		return nil
	}
	if source := loadMessage(s.rows, o.conversationScope(), m.More.ReplySeq); source != nil && !source.Deleted {
		return nil
	}
	m.More.Quote = ""
	return appendMessage(nil, m)
}

// erasedChange empties the log entry of an erased user's reaction or update.
func (s *scrubber) erasedChange(_ *RowOwner, value []byte) []byte {
	if !s.namesErased(value) {
		return nil
	}
	e, err := decodeEntryRow(0, value)
	if err != nil || e.Actor != Erased || e.Kind != EntryReacted && e.Kind != EntryUpdated || len(e.Changed)+len(e.Sent) == 0 {
		return nil
	}
	e.Changed, e.Sent = nil, nil
	return appendEntryRow(nil, e)
}

// banReason removes the reason from a ban that an erased user has issued. The ban stays.
func (s *scrubber) banReason(_ *RowOwner, value []byte) []byte {
	r, err := decodeBannedRow(value)
	if s.User == "" || err != nil || r.By != Erased || r.Reason == "" {
		return nil
	}
	r.Reason = ""
	return r.encode(nil)
}

// decisionReason removes the reason that an erased user gave for deciding a request to join.
func (s *scrubber) decisionReason(_ *RowOwner, value []byte) []byte {
	var a Application
	if !s.namesErased(value) || decodeRow(value, &a) != nil || a.By != Erased || a.Reason == "" {
		return nil
	}
	a.Reason = ""
	return encodeRow(&a)
}

// willMention removes the erased user from the mentions of another user's will. A will is the message that is sent when
// its owner's last session is lost.
func (s *scrubber) willMention(_ *RowOwner, value []byte) []byte {
	w, err := decodeWillRow(value)
	if s.User == "" || err != nil || !slices.Contains(w.Mentions, s.User) {
		return nil
	}
	w.Mentions = slices.DeleteFunc(w.Mentions, func(u wire.UserID) bool { return u == s.User })
	return w.encode(nil)
}

// storedResponse removes an erased user's content from a command result that is kept for retries. Two kinds of results
// have such content:
//
//   - If the erased user has updated a conversation, the result has the properties that they set.
//   - If another user's change of message extensions has failed with a conflict, the result has the conflicting values.
//     The erased user might have written those values.
func (s *scrubber) storedResponse(o *RowOwner, value []byte) []byte {
	if s.User == "" {
		return nil
	}
	r, err := kernel.AnswerIn(value)
	if err != nil || len(r.Data) == 0 {
		return nil
	}
	data := r.Data
	switch {
	case r.MessageID != "":
		conflicts := extensionList(DecodeExtensions(r.Data))
		for i, e := range conflicts {
			if e.Value != "" && s.authorIsGone(o, wire.Offset(e.Version)) {
				conflicts[i].Value = ""
				data = encodeRow(&conflicts)
			}
		}
	case r.Data[0] == '{' && s.authorIsGone(o, r.Offset): // an import's result also has Data, but that Data is not JSON
		data = nil
	}
	if bytes.Equal(data, r.Data) {
		return nil
	}
	r.Data = data
	return kernel.WithAnswer(value, &r)
}

// authorIsGone reports whether the actor of a log entry was erased, or is unknown because the entry no longer exists.
func (s *scrubber) authorIsGone(o *RowOwner, offset wire.Offset) bool {
	e, err := decodeEntryRow(offset, s.rows.Get(o.conversationScope().Number(nil, tableEntry, uint64(offset))))
	return err != nil || e.Actor == Erased
}

// joinRequestText scrubs an entry of a user's log when a conversation is erased. It removes the text of a request to
// join that conversation, or the text of the decision on such a request.
func (s *scrubber) joinRequestText(_ *RowOwner, value []byte) []byte {
	if s.Conversation == "" || !bytes.Contains(value, []byte(s.Conversation)) {
		return nil
	}
	e, err := decodeEntryRow(0, value)
	if err != nil || e.Conversation != s.Conversation || e.Reason == "" {
		return nil
	}
	e.Reason = ""
	return appendEntryRow(nil, e)
}

// draft removes a draft for an erased conversation. A member's draft is already deleted with the membership. This rule
// is still needed, because non-members can have drafts too.
func (s *scrubber) draft(o *RowOwner, value []byte) []byte {
	var c ChatRow
	id, isChat := bytes.CutPrefix(o.rest, []byte{listChat})
	if s.Conversation == "" || !isChat || !s.Conversation.Includes(wire.ConversationID(id)) || decodeRow(value, &c) != nil || c.Draft == "" {
		return nil
	}
	c.Draft = ""
	return encodeRow(&c)
}
