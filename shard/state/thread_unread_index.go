package state

import (
	"math"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// tableUnreadThread indexes, for each member, the threads that might have unread replies, so that a chat list does not
// have to read every thread. A thread is identified by its root, the message that started it. The index only narrows
// the search: [decide] still evaluates each reply. So the index needs no update when messages are recalled, deleted or
// cleared. [unreadBackfill] indexes the replies from before format level 18.

// maxIndexedFollowers bounds the rows that one reply writes. A thread with more than this many followers is called
// large. A large thread stays in the index of every follower, even of a follower who has read all of its replies.
const maxIndexedFollowers = 256

// alwaysListed is the value of [unreadThreadRow.Mentioned] for a large thread.
const alwaysListed wire.Seq = math.MaxUint64

type unreadThreadRow struct {
	Root      wire.Seq // stored in the row's key
	Mentioned wire.Seq // an upper bound: no reply after this one mentions the member
}

func (r *unreadThreadRow) fields(f *fieldCodec) { f.values(&r.Mentioned) }

func (c *conversation) unreadThreadKey(user wire.UserID, root wire.Seq) []byte {
	return c.scope.NameNumber(nil, tableUnreadThread, string(user), uint64(root))
}

// unreadThreadRows returns up to limit of the member's index rows. It skips threads whose root is before firstRoot.
func (to *recipient) unreadThreadRows(firstRoot wire.Seq, oldestFirst bool, limit int) (rows []unreadThreadRow) {
	scan := to.r.ScanBack
	if oldestFirst {
		scan = to.r.Scan
	}
	scan(to.c.unreadThreadKey(to.member.User, firstRoot), to.c.unreadThreadKey(to.member.User, math.MaxUint64), func(key, value []byte) bool {
		rows = append(rows, unreadThreadRow{Root: wire.Seq(kernel.LastNumber(key))})
		return readRow(to.r, value, &rows[len(rows)-1]) && len(rows) < limit
	})
	return rows
}

// followers holds the followers of one thread, for a command that changes their cursors.
type followers struct {
	t    *txn
	c    *conversation
	root wire.Seq

	indexed bool          // the index is maintained: see [conversation.indexesThreads]
	users   []wire.UserID // users with a cursor: the first maxIndexedFollowers + 1, and all whose cursor this command has written
}

func (c *conversation) followers(t *txn, root wire.Seq) *followers {
	f := &followers{t: t, c: c, root: root, indexed: c.indexesThreads(t)}
	if f.indexed {
		scanAfter(t, followerKey(c.scope, root, ""), "", func(user wire.UserID, _ []byte) bool {
			f.users = append(f.users, user)
			return !f.isLarge()
		})
	} else {
		t.BackfillSlot(c.scope.Slot)
	}
	return f
}

// indexesThreads reports whether the conversation maintains the index, and the other thread data that format level 18
// added. Once a conversation has such data, it keeps maintaining the data, even if a later Raft entry has a lower
// format level.
func (c *conversation) indexesThreads(t *txn) bool {
	return t.AtLevel(notificationsLevel) || c.head.nested&headHasThreads != 0
}

func (f *followers) isLarge() bool { return len(f.users) > maxIndexedFollowers }

func (f *followers) cursor(user wire.UserID) (_ ThreadCursor, found bool) {
	return loadThreadCursor(f.t, f.c.scope, f.root, user)
}

func (f *followers) put(user wire.UserID, cursor ThreadCursor) {
	f.t.Put(followerKey(f.c.scope, f.root, user), encodeRow(&cursor))
	if !slices.Contains(f.users, user) {
		f.users = append(f.users, user)
	}
}

// indexReply adds the thread to the index of each user who has not read a new or edited reply.
func (f *followers) indexReply(reply *Message) {
	var previous wire.Seq
	if before := f.c.replies(f.t, f.root, SeqRange{1, reply.Seq - 1}, false, 1); len(before) > 0 {
		previous = before[0]
	}
	for _, user := range slices.Concat(f.users, reply.Mentions) { // in a large thread, f.users may lack the mentioned users
		cursor, _ := f.cursor(user)
		v := onArrival(reply, user, cursor)
		switch notifies := v.unread || v.pushed || v.visible && reply.Streaming() && cursor.Following; {
		case f.isLarge(), user == reply.From:
			f.indexCursor(user, cursor)
		case v.mentioned:
			f.putIndexRow(user, f.c.head.seq, reply.Seq)
		case notifies && previous > cursor.Read: // if there is no row yet, the earlier unread replies predate the index and may have mentions
			f.putIndexRow(user, previous, 0)
		case notifies:
			f.putIndexRow(user, 0, 0)
		}
	}
}

// indexCursor updates the index after a user's cursor has changed.
func (f *followers) indexCursor(user wire.UserID, cursor ThreadCursor) {
	switch key := f.c.unreadThreadKey(user, f.root); {
	case cursor.Following && f.isLarge():
		f.putIndexRow(user, alwaysListed, alwaysListed)
	case cursor.Following && len(f.c.replies(f.t, f.root, SeqRange{cursor.Read + 1, f.c.head.seq}, false, 1)) > 0:
		f.putIndexRow(user, f.c.head.seq, 0)
	case f.t.Get(key) != nil:
		f.t.Delete(key)
	}
}

// putIndexRow writes a user's index row. In a new row, Mentioned is set to initialMention. In an existing row,
// Mentioned is raised to at least minMention.
func (f *followers) putIndexRow(user wire.UserID, initialMention, minMention wire.Seq) {
	var row unreadThreadRow
	switch key := f.c.unreadThreadKey(user, f.root); {
	case !loadRow(f.t, key, &row):
		f.t.Put(key, encodeRow(&unreadThreadRow{Mentioned: initialMention}))
	case row.Mentioned < minMention:
		f.t.Put(key, encodeRow(&unreadThreadRow{Mentioned: minMention}))
	}
	f.c.markThreaded(f.t)
}

func (c *conversation) markThreaded(t *txn) {
	if c.head.nested&headHasThreads == 0 {
		c.head.nested |= headHasThreads
		c.touch(t)
	}
}

// pruneUnreadThreads deletes a member's index rows for threads in which the member has no unread reply, for example
// because the replies are gone or the member can no longer read them. It keeps the rows of the large threads that the
// member follows. maxNestedWork limits the work of one call, so one call might not reach all rows.
func (c *conversation) pruneUnreadThreads(t *txn, user wire.UserID) {
	if c.head.nested&headHasThreads == 0 {
		return
	}
	to := c.recipient(t, user)
	if to.member.more().Ignores { // keep the rows: in a topic, the replies become unread again when the member stops ignoring its parent conversation
		return
	}
	var n nestedCounter
	for _, row := range to.unreadThreadRows(0, false, maxNestedWork) {
		if n.work >= maxNestedWork {
			return
		}
		before := n.Threads
		if n.addThread(to, row); n.Threads == before && (row.Mentioned != alwaysListed || !to.threadCursor(row.Root).Following) {
			t.Delete(c.unreadThreadKey(user, row.Root))
		}
	}
}
