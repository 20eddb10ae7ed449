package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A thread is a root message and its replies. Replies are messages of the same log, so everything
// that holds for messages holds for them. They are not part of the conversation's unread count.
// Rows beside the root list the replies and the followers, and go when retention removes the root.
//
// These threads are unrelated to [PresetThread], which is a user's chat with a service.

// ThreadSummary is what a root says of its thread. It is the same for all readers, so it leaves
// out replies that have targets.
type ThreadSummary struct {
	Replies    uint64   // that were neither recalled nor deleted
	LastSeq    wire.Seq // of the last reply, even if that is gone
	LastMillis int64
}

// threadFields are the fields that only replies and roots have.
func (m *MessageMore) threadFields(f *form) {
	if m.Traits&TraitThreadReply != 0 {
		f.of(&m.ThreadSeq)
	}
	if m.Traits&TraitThreadRoot != 0 {
		f.of(&m.Summary.Replies, &m.Summary.LastSeq, &m.Summary.LastMillis)
	}
}

// replyRow lists a reply beside its root.
type replyRow struct {
	Counted bool // in the root's summary
}

func (r *replyRow) fields(f *form) { f.of(&r.Counted) }

func replyKey(s kernel.Scope, root, reply wire.Seq) []byte {
	return appendSeq(asideKey(s, root, asideReply), reply)
}

// threadRow lists a thread under its last reply.
type threadRow struct{ Root wire.Seq }

func (r *threadRow) fields(f *form) { f.of(&r.Root) }

// findRoot returns a message that the actor can read, and that is or can become a root.
func findRoot(t *txn, c *conversation, id wire.MessageID) (*Message, kernel.Result) {
	switch _, root, r := changeable(t, t.Header, c.id(), id); {
	case r != kernel.None:
		return nil, kernel.Refuse(r, "the thread's root message is not there")
	case root.Is(TraitThreadReply):
		return nil, kernel.Refuse(kernel.Invalid, "a reply cannot have a thread: name the root of its thread")
	case len(root.Targets) > 0 && !root.Is(TraitDropped):
		return nil, kernel.Refuse(kernel.Invalid, "a targeted message cannot have a thread")
	case root.Recalled && !root.Is(TraitThreadRoot):
		return nil, kernel.Refuse(kernel.Gone, "the message was recalled")
	default:
		return root, kernel.Result{}
	}
}

// findThread finds the root of a new message, if it is a reply.
func (m *MessageMore) findThread(t *txn, c *conversation) kernel.Result {
	if m.Traits&TraitThreadReply == 0 {
		return kernel.Result{}
	}
	root, r := findRoot(t, c, m.Thread)
	if root != nil {
		m.ThreadSeq = root.Seq
	}
	return r
}

// addReply adds a message that was just stored to its thread.
func (c *conversation) addReply(t *txn, reply *Message) {
	root := loadMessage(t, c.scope, reply.More.ThreadSeq)
	if root == nil {
		return
	}
	row := replyRow{Counted: len(reply.Targets) == 0}
	t.Put(replyKey(c.scope, root.Seq, reply.Seq), encodeRow(&row))
	c.addFollowers(t, root, reply)
	if !row.Counted {
		return
	}
	more := root.changeMore()
	if root.Is(TraitThreadRoot) {
		t.Delete(c.scope.Number(nil, tableThread, uint64(more.Summary.LastSeq)))
	}
	t.Put(c.scope.Number(nil, tableThread, uint64(reply.Seq)), encodeRow(&threadRow{root.Seq}))
	more.Traits |= TraitThreadRoot
	more.Summary = ThreadSummary{more.Summary.Replies + 1, reply.Seq, reply.Arrived()}
	c.writeSummary(t, root)
}

// uncountReply takes a message that is recalled or deleted out of its root's summary, if it is in one.
func (c *conversation) uncountReply(t *txn, reply *Message) {
	if !reply.Is(TraitThreadReply) {
		return
	}
	var row replyRow
	key := replyKey(c.scope, reply.More.ThreadSeq, reply.Seq)
	if !loadRow(t, key, &row) || !row.Counted {
		return
	}
	t.Put(key, encodeRow(&replyRow{}))
	if root := loadMessage(t, c.scope, reply.More.ThreadSeq); root != nil && root.Is(TraitThreadRoot) {
		root.changeMore().Summary.Replies--
		c.writeSummary(t, root)
	}
}

// writeSummary stores a root of which only the summary has changed.
func (c *conversation) writeSummary(t *txn, root *Message) {
	c.putMessage(t, root)
	c.logThread(t, &Entry{Kind: EntryThread, Target: root.Seq, Message: root})
}

// logThread appends an entry about a thread, without rewriting the conversation's info.
func (c *conversation) logThread(t *txn, e *Entry) wire.Offset {
	if c.head.flags&headGone != 0 {
		return 0
	}
	unreported := slices.Clone(t.rewrites) // the entry does not report other changes of the root
	e.Stamp = max(t.Stamp, c.info.Updated, c.info.Patched)
	offset := c.appendAs(t, "", e)
	t.rewrites = unreported
	return offset
}
