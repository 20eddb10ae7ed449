package state

import (
	"slices"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// DirtyMark says that the members' rows may lack a change of a small conversation. It is stored with the
// change, and the leader clears it when it has updated those rows. So a new leader can finish that work.
type DirtyMark struct {
	App          wire.AppID
	Conversation wire.ConversationID
	Nonce        uint64 // identifies the Raft entry of the last change
}

func (m *DirtyMark) fields(f *form) { f.of(&m.App, &m.Conversation, &m.Nonce) }

// Slot returns the conversation's slot.
func (m *DirtyMark) Slot() wire.Slot { return wire.SlotOf(m.App, string(m.Conversation)) }

type dirtyRow struct{ Nonce uint64 }

func (r *dirtyRow) fields(f *form) { f.of(&r.Nonce) }

// DirtyChat is a mark, and what is known of the change.
type DirtyChat struct {
	DirtyMark
	Users []wire.UserID // whom it concerns; none: all members
	// Where the log ended before the change. An offset of 0 is unknown.
	After    wire.Offset
	AfterSeq wire.Seq
}

func (c listing) markDirty(after wire.Offset, afterSeq wire.Seq, users []wire.UserID) {
	t := c.t
	if c.head.flags&headGone != 0 {
		return
	}
	if c.head.flags&headWarm != 0 { // it has shrunk, or was warm at the upgrade
		c.head.flags &^= headWarm | headWarming
		c.countChange()
		users = nil
	}
	nonce := t.markNonce()
	if c.marked != t.Index {
		c.marked = t.Index
		t.KeyBuf = c.scope.Key(t.KeyBuf[:0], tableDirty)
		dirtyPool.store(t, t.KeyBuf, &dirtyRow{nonce})
	}
	if t.told != nil {
		t.told.Dirty = append(t.told.Dirty, DirtyChat{DirtyMark{c.scope.App, c.id(), nonce}, users, after, afterSeq})
	}
}

func (t *txn) markNonce() uint64 {
	const timeBits = 16 // indexes repeat after a split or a restore
	return t.Index<<timeBits | t.Monotonic()%(1<<timeBits)
}

// markAfterLoss marks a conversation whose members may have had updates for entries that are lost.
func (t *txn) markAfterLoss(headKey []byte, h *head) {
	if s, _, err := kernel.SplitKey(headKey); err == nil && h.isPushed() && h.flags&headGone == 0 {
		t.Put(s.Key(nil, tableDirty), encodeRow(&dirtyRow{t.markNonce()}))
		t.reportMark(s)
	}
}

// reportMark reports a conversation's mark, if it has one, as a change for all members.
func (t *txn) reportMark(s kernel.Scope) {
	var row dirtyRow
	if t.told != nil && loadRow(t, s.Key(nil, tableDirty), &row) {
		t.told.Dirty = append(t.told.Dirty, DirtyChat{DirtyMark: DirtyMark{s.App, wire.ConversationID(s.Root), row.Nonce}})
	}
}

// ClearDirty deletes marks of one shard, except those that a later change has replaced.
type ClearDirty struct{ Marks []DirtyMark }

func (*ClearDirty) Kind() kernel.Kind        { return kindClearDirty }
func (c *ClearDirty) Append(b []byte) []byte { return appendForm(b, c) }
func (c *ClearDirty) Decode(in *bin.Reader)  { readForm(in, c) }
func (c *ClearDirty) fields(f *form)         { several(f, &c.Marks) }

func (c *ClearDirty) Subject() kernel.Subject {
	if len(c.Marks) == 0 {
		return kernel.Subject{Slots: true}
	}
	return kernel.Subject{Slots: true, Slot: c.Marks[0].Slot()}
}

func (c *ClearDirty) apply(t *txn, _ *kernel.Header) (result kernel.Result) {
	if slices.ContainsFunc(c.Marks, func(m DirtyMark) bool { return !t.Owns(m.Slot()) }) {
		return kernel.Refuse(kernel.Moved, "a conversation's slot is another shard's")
	}
	var row dirtyRow
	for _, m := range c.Marks {
		t.KeyBuf = conversationScope(m.App, m.Conversation).Key(t.KeyBuf[:0], tableDirty)
		if loadRow(t, t.KeyBuf, &row) && (row.Nonce == m.Nonce || mutant.On(mutant.NewerMarkCleared)) { // a planted bug, see package mutant
			t.Delete(t.KeyBuf)
			result.Count++
		}
	}
	return result
}

// DirtyMarks returns a page of the shard's marks. The first page is at nil, and nil follows the last.
func (s Chats) DirtyMarks(from []byte, limit int) (marks []DirtyMark, next []byte, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, nil, err
	}
	if from == nil {
		from = kernel.AppendTable(nil, s.Slots().First, tableDirty)
	}
	for len(marks) < limit {
		key, value := v.NextInTable(from)
		if key == nil {
			return marks, nil, v.Close()
		}
		var row dirtyRow
		scope, _, err := kernel.SplitKey(key)
		v.Fail(err)
		readRow(v, value, &row)
		marks, from = append(marks, DirtyMark{scope.App, wire.ConversationID(scope.Root), row.Nonce}), slices.Concat(key, []byte{0})
	}
	return marks, from, v.Close()
}
