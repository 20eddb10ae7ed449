package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Cursor is how far one member has read and received a conversation's messages.
type Cursor struct {
	User           wire.UserID
	Read           wire.Seq
	ReadStamp      int64 // milliseconds
	Delivered      wire.Seq
	DeliveredStamp int64 // milliseconds
}

// Cursors returns the members' cursors, at most limit of them. A member gets only their own cursor, unless the
// conversation is small enough for receipts (see [Limits.Receipts]) and is neither a topic nor the [BroadcastLog]. The
// empty reader is the app, which always gets all members' cursors.
func (s *Queries) Cursors(app wire.AppID, id wire.ConversationID, reader wire.UserID, limit int) ([]Cursor, error) {
	page, _, err := s.CursorsAfter(CursorQuery{App: app, Conversation: id, Reader: reader, Limit: limit})
	return page, err
}

// CursorQuery selects a page of a conversation's cursors, ordered by member id.
type CursorQuery struct {
	App          wire.AppID
	Conversation wire.ConversationID
	Reader       wire.UserID // empty: the app
	After        wire.UserID // the last member of the previous page
	Limit        int
}

// CursorsAfter returns a page of cursors. The result `next` is the [CursorQuery.After] for the following page, or empty
// on the last page.
func (s *Queries) CursorsAfter(q CursorQuery) (page []Cursor, next wire.UserID, err error) {
	v, err := s.View()
	if err != nil {
		return nil, "", err
	}
	sc := conversationScope(q.App, q.Conversation)
	c, _, refused := readable(v, sc, q.Reader)
	if refused != nil {
		return nil, "", closeRefused(v, refused)
	}
	if q.Reader != "" && !c.sharesCursors() {
		row := c.cursorOf(v, q.Reader)
		return []Cursor{row.cursor(q.Reader)}, "", v.Close()
	}
	page, next = scanCursors(v, sc, &q)
	return page, next, v.Close()
}

// scanCursors reads one page of cursor rows. It does not have to filter out former members, because a member's cursor
// row is deleted when they leave.
func scanCursors(r kernel.Reader, sc kernel.Scope, q *CursorQuery) (page []Cursor, next wire.UserID) {
	prefix := sc.Key(nil, tableCursor)
	lo := prefix
	if q.After != "" {
		lo = append(sc.Name(nil, tableCursor, string(q.After)), 0)
	}
	r.Scan(lo, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		if len(page) > 0 && len(page) >= q.Limit {
			next = page[len(page)-1].User
			return false
		}
		row, err := decodeCursorRow(value)
		if err != nil {
			r.Fail(err)
			return false
		}
		page = append(page, row.cursor(wire.UserID(key[len(prefix):])))
		return true
	})
	return page, next
}
