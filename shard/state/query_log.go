package state

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// LogPage says everything about (After, Upto] of a log that is for the reader:
// what is absent in between is not for him.
type LogPage struct {
	After   wire.Offset
	Upto    wire.Offset
	Entries []*Entry
	Position
}

// LogQuery asks for a part of a log.
type LogQuery struct {
	Log    LogKey
	Reader wire.UserID // empty: the app, which sees everything
	After  wire.Offset
	Limit  int // entries looked at; 0: 100
	Bytes  int // about what the page may take in a frame; it stops after the entry that exceeds them; 0: 512 KiB

	// Onward is for a reader who cannot start over: where he has read what is lost since,
	// he goes on behind that.
	Onward bool

	topicRanges bool // include the entries that point to topics, which no client may get
}

// ReadLog reads a log's entries after an offset, in order. A reader who is at a
// place that is not kept any more, or that never was, is refused with StartOver.
func (s *Queries) ReadLog(q LogQuery) (LogPage, error) {
	v, err := s.View()
	if err != nil {
		return LogPage{}, err
	}
	q.Limit = min(orDefault(q.Limit, 100), wire.MaxPageEntries)
	q.Bytes = orDefault(q.Bytes, pageBytes)
	var page LogPage
	var refused *kernel.RefusedError
	if q.Log.Conversation == "" {
		page, refused = readUserLog(v, &q)
	} else {
		page, refused = readConversationLog(v, &q)
	}
	if refused != nil {
		return LogPage{}, closeRefused(v, refused)
	}
	return page, v.Close()
}

// begin returns the place where a page begins, or refuses one outside of what is kept.
func (q *LogQuery) begin(p Position, g gaps) (wire.Offset, *kernel.RefusedError) {
	after := g.behind(q.After)
	if after < p.Floor || after > p.Last || after != q.After && !q.Onward {
		return 0, &kernel.RefusedError{Refusal: kernel.StartOver}
	}
	return after, nil
}

func readUserLog(v *kernel.View, q *LogQuery) (LogPage, *kernel.RefusedError) {
	if q.Reader != "" && q.Reader != q.Log.User {
		return LogPage{}, &kernel.RefusedError{Refusal: kernel.Forbidden}
	}
	s := q.Log.scope()
	h := loadUserHead(v, s)
	page := LogPage{After: q.After, Position: h.position()}
	after, refused := q.begin(page.Position, h.Gaps)
	if refused != nil {
		return LogPage{}, refused
	}
	page.Upto = after
	last := min(page.Last, h.Gaps.ahead(after, wire.Offset(q.Limit)))
	left := q.Bytes
	lo, hi := s.Number(nil, tableUserEntry, uint64(after)+1), s.Number(nil, tableUserEntry, uint64(last)+1)
	v.Scan(lo, hi, func(key, value []byte) bool {
		e, err := decodeEntryRow(wire.Offset(kernel.LastNumber(key)), value)
		if err != nil {
			v.Fail(err)
			return false
		}
		page.Entries = append(page.Entries, e)
		page.Upto = e.Offset
		left -= e.size()
		return left > 0
	})
	if left > 0 {
		page.Upto = last
	}
	return page, nil
}

func readConversationLog(v *kernel.View, q *LogQuery) (LogPage, *kernel.RefusedError) {
	c, a, refused := access(v, q.Log.scope(), q.Reader)
	if refused != nil {
		return LogPage{}, refused
	}
	page := LogPage{
		After:    q.After,
		Position: Position{Last: a.Last, Floor: a.Floor, Seq: a.LastSeq},
	}
	after, refused := q.begin(page.Position, c.head.gaps)
	if refused != nil {
		return LogPage{}, refused
	}
	page.Upto = after
	after = max(after, a.First-1) // what is before the reader's time is passed over
	last := min(a.Last, c.head.gaps.ahead(after, wire.Offset(q.Limit)))
	left := q.Bytes
	reached, all := c.walk(after, last, func(e *Entry) bool {
		page.Upto = e.Offset
		if shown := e.For(q.Reader, &a.Policy); shown != nil && (e.Message == nil || c.shows(e.Message, q.Reader, &a)) {
			page.Entries = append(page.Entries, shown)
			left -= e.size()
		} else if q.topicRanges && e.Kind == EntryTopicActivity {
			page.Entries = append(page.Entries, e)
		}
		return left > 0
	})
	if all {
		page.Upto = max(reached, page.Upto)
	}
	c.loadLogStreams(&page, q.Bytes)
	return page, nil
}

// pageBytes is where a page stops by default: half of a frame, since sizes are
// estimates, what is counted last may exceed it, and other things travel in the
// frame, too.
const pageBytes = wire.MaxPageBytes / 2

// sizeBeside is more than what an entry or a message takes in a frame beside its
// strings and lists.
const sizeBeside = 200

// FrameSize estimates the bytes that the entry adds to a frame.
func (e *Entry) FrameSize() int { return e.size() }

// size is about what an entry adds to a frame.
func (e *Entry) size() int {
	n := sizeBeside + len(e.Reason) + len(e.Changed) + len(e.Sent) + idsSize(e.Users)
	if e.Message != nil {
		n += e.Message.size()
	}
	return n
}

// size is about what a message adds to a frame.
func (m *Message) size() int {
	n := sizeBeside + len(m.Body) + len(m.ContentType) + idsSize(m.Mentions) + idsSize(m.Targets)
	if m.More != nil {
		n += m.More.size() + m.More.Call.recordSize()
	}
	if m.Is(TraitPoll) { // its texts are there as a poll, too
		n += len(m.Body)
	}
	if wire.MayBeTyped(m.Body) { // it is there as elements, too
		n += len(m.Body)
	}
	return n
}

func idsSize(ids []wire.UserID) int {
	n := 0
	for _, id := range ids {
		n += len(id) + 2
	}
	return n
}

// walk calls f with the log's entries in (after, upto], messages in their
// present form, until it returns false; else it says how far it came: not to upto
// where too much lies between. Entries that are not messages have rows by offset;
// between two of them offsets and sequences run in parallel.
func (c reading) walk(after, upto wire.Offset, f func(*Entry) bool) (reached wire.Offset, all bool) {
	if after >= upto {
		return upto, true
	}
	seq := c.seqAt(after)
	others, upto := c.others(after, upto)
	for after < upto && c.v.Failed() == nil {
		next := upto + 1
		if len(others) > 0 {
			next = others[0].Offset
		}
		if n := wire.Seq(c.head.gaps.entries(after, next-1)); n > 0 {
			if !c.walkMessages(seq+1, seq+n, f) {
				return 0, false
			}
			seq += n
		}
		if len(others) > 0 {
			e := others[0]
			others = others[1:]
			if e.Target != 0 {
				e.Message = loadMessage(c.v, c.scope, e.Target)
			}
			if e.Kind == EntryDisappeared {
				e.Message = e.Message.asRecalled()
			}
			if !f(e) {
				return 0, false
			}
		}
		after = next
	}
	return upto, true
}

// seqAt returns the sequence that the conversation had reached at an offset.
func (c reading) seqAt(at wire.Offset) wire.Seq {
	offset, seq := c.head.floorOffset, c.head.floorSeq
	lo, hi := c.scope.Number(nil, tableEntry, 0), c.scope.Number(nil, tableEntry, uint64(at)+1)
	c.v.ScanBack(lo, hi, func(key, value []byte) bool {
		e, err := decodeEntryRow(wire.Offset(kernel.LastNumber(key)), value)
		if err != nil {
			c.v.Fail(err)
			return false
		}
		offset, seq = e.Offset, e.Seq
		return false
	})
	return seq + wire.Seq(c.head.gaps.entries(offset, at))
}

// others returns the entries in (after, upto] that are not messages. Where they
// would fill more than a page it stops, and returns how far it came.
func (c reading) others(after, upto wire.Offset) ([]*Entry, wire.Offset) {
	var found []*Entry
	size := 0
	lo, hi := c.scope.Number(nil, tableEntry, uint64(after)+1), c.scope.Number(nil, tableEntry, uint64(upto)+1)
	c.v.Scan(lo, hi, func(key, value []byte) bool {
		e, err := decodeEntryRow(wire.Offset(kernel.LastNumber(key)), value)
		if err != nil {
			c.v.Fail(err)
			return false
		}
		found = append(found, e)
		if size += len(value); size > pageBytes {
			upto = e.Offset
		}
		return size <= pageBytes
	})
	return found, upto
}

// walkMessages calls f with the entries of messages from one sequence to another.
func (c reading) walkMessages(from, to wire.Seq, f func(*Entry) bool) bool {
	more := true
	lo, hi := c.scope.Number(nil, tableMessage, uint64(from)), c.scope.Number(nil, tableMessage, uint64(to)+1)
	c.v.Scan(lo, hi, func(key, value []byte) bool {
		m, err := decodeMessage(c.id(), wire.Seq(kernel.LastNumber(key)), value)
		if err != nil {
			c.v.Fail(err)
			return false
		}
		e := messageEntry(m)
		more = f(&e)
		return more
	})
	return more
}

func messageEntry(m *Message) Entry {
	return Entry{Offset: m.Offset, Seq: m.Seq, Kind: EntryMessage, Stamp: cmp.Or(m.Accepted, m.Timestamp), Actor: m.From, Message: m}
}

// For returns the entry as a member of a conversation with this policy sees it,
// or nil when it is not for him. The empty user is the app and sees everything.
// It is the one rule of who sees what in a log, for pages and for pushes.
func (e *Entry) For(user wire.UserID, p *Policy) *Entry {
	switch {
	case e.withdrawn(), e.hidesVoteFrom(user), e.Kind == EntryTopicActivity:
		return nil
	case user == "":
		return e
	case e.Message != nil && !e.Message.visibleTo(user):
		return nil
	case e.Target != 0 && e.Message == nil:
		return nil // the message was trimmed, and with it who may know of it
	case e.Kind.IsPrivate() && !slices.Contains(e.Users, user), e.hidesCallFrom(user):
		return nil
	case !e.Kind.IsNotice(), p.Notices, user == e.Actor:
		return e
	case !slices.Contains(e.Users, user):
		return nil
	}
	own := *e
	own.Users = []wire.UserID{user}
	return &own
}

// IsSelective reports whether [Entry.For] may hide the entry from some members, whatever the policy is.
func (e *Entry) IsSelective() bool {
	switch m := e.Message; {
	case e.Kind.IsPrivate(), e.Kind == EntryTopicActivity, e.OnlyForActor(), e.Kind.IsCallStep() && e.Until != 0:
		return true
	case m == nil:
		return e.Target != 0
	default:
		return len(m.Targets) > 0 || m.Is(TraitCall)
	}
}

// Position is where a log ends and where it begins.
type Position struct {
	Last  wire.Offset // 0: the log is empty
	Floor wire.Offset // entries up to here are not kept any more
	Seq   wire.Seq    // of a conversation: its last message
	Gone  bool        // the conversation was destroyed or expired
}

// Last returns where a log ends. A log that was never written is empty.
func (s *Queries) Last(k LogKey) (Position, error) {
	v, err := s.View()
	if err != nil {
		return Position{}, err
	}
	return position(v, k), v.Close()
}

func position(v *kernel.View, k LogKey) Position {
	if k.Pulse != 0 {
		return feedPosition(v, k)
	}
	if k.Conversation == "" {
		h := loadUserHead(v, k.scope())
		return h.position()
	}
	c := loadConversation(v, k.scope())
	return c.position(c.live(v.Now()))
}

// position is where the log of a conversation ends; of none, an empty one.
func (c *conversation) position(gone kernel.Refusal) Position {
	if c == nil {
		return Position{}
	}
	return Position{Last: c.head.offset, Floor: c.head.floorOffset, Seq: c.head.seq, Gone: gone == kernel.Gone}
}

func (h *userHead) position() Position { return Position{Last: h.Last, Floor: h.Floor} }

// withdrawn reports whether nobody sees the entry any more, because its message or its actor is gone.
func (e *Entry) withdrawn() bool {
	return e.Message != nil && (e.Message.Deleted || e.Kind == EntryExtended && e.Message.Recalled) || e.Kind == EntryReacted && e.Actor == Erased
}
