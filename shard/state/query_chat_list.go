package state

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Chats are the queries about a user's view of their conversations.
type Chats struct{ *source }

// ChatFilter says which chats are wanted. Its zero value wants all that are not absent.
type ChatFilter struct {
	Pairs, Groups bool   `json:",omitempty"` // only those
	Marks         uint64 `json:",omitempty"` // one of these
	Folder        string `json:",omitempty"`
	Absent        bool   `json:",omitempty"` // also those
	Unread        bool   `json:",omitempty"` // only those with unread messages
	Nested        bool   `json:",omitempty"` // with Unread: or with unread threads or topics
	Archived      Switch `json:",omitempty"` // on: only the archived ones; off: none of them
}

// Excludes reports whether a chat is unwanted whatever else the filter says: it is absent, or on the
// other side of the archive.
func (f *ChatFilter) Excludes(c *ChatRow) bool {
	return c.IsAbsent() && !f.Absent || f.Archived.of(c.Archived) != c.Archived
}

func (f *ChatFilter) isUnread(c *ChatRow) bool { return c.Unread > 0 || f.Nested && c.hasNested() }

// Wants tells whether a chat, whose standing holds, is wanted.
func (f *ChatFilter) Wants(c *ChatRow, labels *Labels) bool {
	pair := IsPair(c.Conversation)
	switch {
	case f.Pairs && !pair, f.Groups && pair, f.Excludes(c), f.Unread && !f.isUnread(c), f.Marks != 0 && f.Marks&c.Marks == 0:
		return false
	default:
		return f.Folder == "" || slices.Contains(labels.Names(c.Labels), f.Folder)
	}
}

// ChatListQuery asks for a user's chats, as far as their own slot knows them.
type ChatListQuery struct {
	Filter ChatFilter
	Below  []byte                `json:",omitempty"` // settled ones that come after this place; empty: from the first
	Limit  int                   `json:",omitempty"` // so many of them
	Named  []wire.ConversationID `json:",omitempty"`
	Since  ListVersion           `json:",omitzero"`  // those that have changed since
	Inbox  uint64                `json:",omitempty"` // the inbox's entries from this number on

	// InboxOnly leaves out all chats.
	InboxOnly bool `json:",omitempty"`
	// Recent lets the chats with a message in the last 10 s pass Filter.Unread, since an update may have been lost.
	Recent bool `json:",omitempty"`
	// Remarks asks for [ChatRows.Remarks].
	Remarks bool `json:",omitempty"`
}

// ListVersion identifies a state of a user's stored chat list.
type ListVersion struct {
	Epoch  uint64      // versions of different epochs are unrelated
	Offset wire.Offset // in [FeedChats]; 0: unknown
}

// ChatRows answers a [ChatListQuery], all as of one moment.
type ChatRows struct {
	Ready   bool      // else the list is to be made first, with [OpenChats]
	Settled []ChatRow `json:",omitempty"` // in their order, without the pending ones
	Warm    []ChatRow `json:",omitempty"` // all that are not settled, whatever the filter says
	Pending []ChatRow `json:",omitempty"` // all settled ones with a change that is not stored yet
	Named   []ChatRow `json:",omitempty"`
	Totals  Totals    // of all settled ones, as they are stored
	Labels  Labels
	Version ListVersion `json:",omitzero"`

	// The changes since a version. Resumed is false if they are unknown or too many.
	Resumed bool      `json:",omitempty"`
	Noted   []ChatRow `json:",omitempty"` // only their conversations have changed them
	Edited  []ChatRow `json:",omitempty"` // all others

	Inbox InboxPage `json:",omitzero"`

	// Remarks has all the user's remarks if HasRemarks is set, which saves a query of the contacts. It is
	// not set for a user with many contacts, nor by an earlier release.
	Remarks    map[wire.UserID]string `json:",omitempty"`
	HasRemarks bool                   `json:",omitempty"`
}

// List reads a user's chats. pending has the revisions of recent [ChatUpdate]s for the user.
func (s Chats) List(app wire.AppID, user wire.UserID, q *ChatListQuery, pending map[wire.ConversationID]uint64) (ChatRows, error) {
	v, err := s.View()
	if err != nil {
		return ChatRows{}, err
	}
	sc := userScope(app, user)
	d, ok := loadChatList(v, sc)
	out := ChatRows{Ready: ok && d.Before == 0, Totals: d.Totals, Labels: loadLabels(v, sc), Version: d.version(v)}
	if out.Ready {
		out.Inbox = d.readInbox(v, q.Inbox)
	}
	if !out.Ready || q.InboxOnly {
		return out, v.Close()
	}
	if q.Filter.Folder != "" && out.Labels.find(false, q.Filter.Folder) < 0 {
		return out, closeRefused(v, &kernel.RefusedError{Refusal: kernel.NotFound, Text: "there is no such folder"})
	}
	for _, id := range d.warm(v) {
		out.Warm = append(out.Warm, loadChat(v, sc, id))
	}
	for _, id := range slices.Sorted(maps.Keys(pending)) {
		if c := loadChat(v, sc, id); c.Settled() && c.Revision < pending[id] {
			out.Pending = append(out.Pending, c)
		}
	}
	for _, id := range q.Named {
		out.Named = append(out.Named, loadChat(v, sc, id))
	}
	out.Settled = settled(v, sc, q, func(c *ChatRow) bool {
		return c.Revision >= pending[c.Conversation] && q.wants(c, &out.Labels, v.Now())
	})
	if out.findChanges(v, d, q.Since); q.Remarks {
		out.readRemarks(v, sc)
	}
	return out, v.Close()
}

// maxRemarkScan is how many contacts cost about half as much to scan as a query does.
const maxRemarkScan = 64

func (out *ChatRows) readRemarks(v *kernel.View, s kernel.Scope) {
	remarks, scanned := map[wire.UserID]string{}, 0
	var c Contact
	scanAfter(v, listKey(s, listContact, ""), "", func(other wire.UserID, value []byte) bool {
		if c = (Contact{}); readRow(v, value, &c) && c.Remark != "" {
			remarks[other] = c.Remark
		}
		scanned++
		return scanned <= maxRemarkScan
	})
	if out.HasRemarks = scanned <= maxRemarkScan; out.HasRemarks && len(remarks) > 0 {
		out.Remarks = remarks
	}
}

func (q *ChatListQuery) wants(c *ChatRow, labels *Labels, now int64) bool {
	filter := q.Filter
	if q.Recent && c.Active >= now-coolMillis {
		filter.Unread = false
	}
	return filter.Wants(c, labels)
}

func (d *chatList) version(r kernel.Reader) ListVersion {
	skipped := beginOf(r, d.scope.Slot) // an accepted loss starts a new epoch
	return ListVersion{Epoch: d.Epoch + uint64(skipped), Offset: skipped + wire.Offset(d.Changes)}
}

// A list resumes with up to maxResumed changed chats, among up to maxResumeScan. An index of changes
// would save the scan, but cost each message two more writes for each member.
const (
	maxResumed    = 100
	maxResumeScan = 20_000
)

func (out *ChatRows) findChanges(v *kernel.View, d *chatList, since ListVersion) {
	if since.Offset == 0 || since.Epoch != out.Version.Epoch || since.Offset > out.Version.Offset {
		return
	}
	missed := uint64(out.Version.Offset - since.Offset)
	if out.Resumed = missed == 0; out.Resumed || d.Tracked == 0 || missed > d.Changes-d.Tracked {
		return
	}
	out.scanChanges(v, d.scope, d.Changes-missed)
}

func (out *ChatRows) scanChanges(v *kernel.View, s kernel.Scope, after uint64) {
	scanned := 0
	out.Resumed = true
	scanAfter(v, listKey(s, listChat, ""), "", func(id wire.ConversationID, value []byte) bool {
		c := ChatRow{Conversation: id}
		if readRow(v, value, &c); c.Edited > after {
			out.Edited = append(out.Edited, c)
		} else if c.Noted > after {
			out.Noted = append(out.Noted, c)
		}
		if scanned++; scanned > maxResumeScan || len(out.Edited)+len(out.Noted) > maxResumed {
			out.Resumed, out.Edited, out.Noted = false, nil, nil
		}
		return out.Resumed
	})
}

// settled reads the order in steps, since no row can be read inside a scan.
func settled(v *kernel.View, s kernel.Scope, q *ChatListQuery, wanted func(*ChatRow) bool) (page []ChatRow) {
	prefix := listKey(s, listOrder, "")
	lo, hi := prefix, kernel.PrefixEnd(prefix)
	if !q.Filter.Absent {
		lo = listKey(s, listOrder, "\x01")
	}
	if len(q.Below) > 0 {
		hi = listKey(s, listOrder, string(q.Below))
	}
	for more := true; more && len(page) < q.Limit && slices.Compare(lo, hi) < 0; {
		places := make([]string, 0, 16)
		v.ScanBack(lo, hi, func(key, _ []byte) bool {
			places = append(places, string(key[len(prefix):]))
			return len(places) < q.Limit
		})
		page = slices.Grow(page, min(len(places), q.Limit-len(page)))
		for i := 0; i < len(places) && len(page) < q.Limit; i++ {
			if page = append(page, loadChat(v, s, wire.ConversationID(places[i][placeHead:]))); !wanted(&page[len(page)-1]) {
				page = page[:len(page)-1]
			}
		}
		if more = len(places) == q.Limit; more {
			hi = listKey(s, listOrder, places[len(places)-1])
		}
	}
	return page
}

// Labels returns a user's folders and lists of friends.
func (s Chats) Labels(app wire.AppID, user wire.UserID) (Labels, error) {
	v, err := s.View()
	if err != nil {
		return Labels{}, err
	}
	return loadLabels(v, userScope(app, user)), v.Close()
}
