package state

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math"
	"strings"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// AppMessagesQuery asks for the messages of all of an app's conversations in this
// shard, in the order of their times and, at one time, of their ids.
type AppMessagesQuery struct {
	App         wire.AppID
	Sender      wire.UserID       // only what this user has sent; empty: everything
	From, Upto  int64             // milliseconds since 1970, both included; Upto 0: to the end
	After       *AppMessagesPlace // where the last page ended; nil: from the beginning
	NewestFirst bool
	Limit       int // messages; 0: 100, at most 1000. Those of one time and id come together, even beyond it
}

// AppMessagesPlace is a place in the order of an app's messages. Copies of one
// message, in several conversations, can have the same.
type AppMessagesPlace struct {
	Timestamp int64
	ID        wire.MessageID
}

// Compare orders two places by their times and ids.
func (a AppMessagesPlace) Compare(b AppMessagesPlace) int {
	return cmp.Or(cmp.Compare(a.Timestamp, b.Timestamp), strings.Compare(string(a.ID), string(b.ID)))
}

// AppMessage is a message with where it is.
type AppMessage struct {
	Conversation wire.ConversationID
	Preset       Preset
	*Message
}

// AppMessagesPage is the messages that were asked for, in their order.
type AppMessagesPage struct {
	Messages []AppMessage
	More     bool             // there may be more, after Next
	Next     AppMessagesPlace // with More: the After of the next page

	// Final is the time from which on messages may still come that are not here: all
	// older ones are known. A command moves it, see [Pass].
	Final int64
	Slot  wire.Slot // the shard's first
}

// Pass returns a command that changes nothing of a shard but its time, which is that
// of the last entry: where nobody sends, it would stand still. The slot is any of the
// shard's.
func Pass(slot wire.Slot) kernel.Command {
	return &kernel.Sweep{Timers: []kernel.Timer{{Due: 1, Kind: timerRetention, Row: kernel.AppendTable(nil, slot, kernel.TableRecord)}}} // there is no such timer
}

const (
	// maxPageDays is how many days with messages one page looks at.
	maxPageDays = 32

	lastMillis = 1 << 48 // no stamp is later, but messages can be later than their shard's time

	lastID = "\xff" // after all ids
)

// AppMessages reads a page of the messages of an app, for the app.
func (s *Listings) AppMessages(q AppMessagesQuery) (AppMessagesPage, error) {
	since := s.runs.since()
	v, err := s.View()
	if err != nil {
		return AppMessagesPage{}, err
	}
	if q.Upto == 0 {
		q.Upto = math.MaxInt64
	}
	q.Limit = min(orDefault(q.Limit, 100), wire.MaxPageEntries)
	p := appPage{s: s, v: v, q: &q, since: since, live: map[wire.ConversationID]Preset{}}
	p.page.Final, p.page.Slot = v.Now(), s.Slots().First
	p.read()
	return p.page, v.Close()
}

// appPage reads one page out of runs, see query_app_messages_cache.go.
type appPage struct {
	s    *Listings
	v    *kernel.View
	q    *AppMessagesQuery
	page AppMessagesPage
	size int

	since uint64                         // see [runs.since]
	last  *AppMessagesPlace              // of what was looked at
	live  map[wire.ConversationID]Preset // 0: it has ended
	slots []wire.Slot                    // see [appPage.daySlots]
}

func (p *appPage) read() {
	at, end := p.bounds()
	for days := 0; p.v.Failed() == nil && p.key().compare(at, end) < 0; days++ {
		if days == maxPageDays || p.full() {
			p.page.More, p.page.Next = true, at
			return
		}
		r := p.s.runs.holding(p.key(), at)
		if r == nil {
			if r = p.gather(at, end); r == nil {
				break
			}
			if p.v.Failed() != nil {
				return // half a run would be taken for a whole one by who asks again
			}
			p.s.runs.keep(r.final(p.v.Now()), p.since)
		}
		if !p.take(r, at, end) {
			return
		}
		at = r.upto
	}
	p.s.runs.forget(p.key()) // whoever read them has come to the end
}

func (p *appPage) full() bool { return len(p.page.Messages) >= p.q.Limit || p.size >= pageBytes }

// bounds are the places that the page lies between.
func (p *appPage) bounds() (at, end AppMessagesPlace) {
	low := AppMessagesPlace{Timestamp: max(p.q.From, 0) - 1, ID: lastID}
	high := AppMessagesPlace{Timestamp: min(p.q.Upto, lastMillis) + 1}
	if at, end = low, high; p.q.NewestFirst {
		at, end = high, low
	}
	if a := p.q.After; a != nil && p.key().compare(*a, at) > 0 {
		at = *a
	}
	return at, end
}

// take adds a run's messages after a place to the page, and returns false when that
// is full or at the end.
func (p *appPage) take(r *run, at, end AppMessagesPlace) bool {
	for _, m := range r.after(at) {
		switch {
		case r.compare(m.place, end) >= 0:
			return false
		case p.full() && *p.last != m.place:
			p.page.More, p.page.Next = true, *p.last
			return false
		}
		p.last = &m.place
		if one, ok := p.load(r, &m); ok {
			p.page.Messages = append(p.page.Messages, one)
			p.size += one.size()
		}
	}
	return p.v.Failed() == nil
}

// load reads a message as it is now, if it is there.
func (p *appPage) load(r *run, m *spot) (AppMessage, bool) {
	id := r.conversations[m.conversation]
	preset, known := p.live[id]
	if !known {
		if c := loadConversation(p.v, conversationScope(p.q.App, id)); c.live(p.v.Now()) == kernel.None {
			preset = c.info.Policy.Preset
		}
		p.live[id] = preset
	}
	if preset == 0 {
		return AppMessage{}, false
	}
	message := loadMessage(p.v, conversationScope(p.q.App, id), m.seq)
	return AppMessage{Conversation: id, Preset: preset, Message: message}, message != nil && !message.Deleted
}

func (p *appPage) key() runKey { return runKey{p.q.App, p.q.Sender, p.q.NewestFirst} }

// nextDay finds the next day that has messages of the app.
func (p *appPage) nextDay(from, upto int64) (day int64, ok bool) {
	note := func(key, _ []byte) bool {
		found := int64(binary.BigEndian.Uint32(key[len(dayPrefix(0, p.q.App, 0))-4:]))
		if !ok || (found < day) != p.q.NewestFirst {
			day, ok = found, true
		}
		return false
	}
	for _, slot := range p.daySlots() {
		lo, hi := dayPrefix(slot, p.q.App, uint32(from)), kernel.PrefixEnd(dayPrefix(slot, p.q.App, uint32(upto)))
		if p.q.NewestFirst {
			p.v.ScanBack(lo, hi, note)
		} else {
			p.v.Scan(lo, hi, note)
		}
	}
	return day, ok
}

// daySlots returns the slots in which the app has messages. Finding them takes a seek for each slot
// of the shard, so a page does it once.
func (p *appPage) daySlots() []wire.Slot {
	if p.slots != nil {
		return p.slots
	}
	all := p.s.Slots()
	for slot := int(all.First); slot <= int(all.Last); {
		prefix := kernel.AppendShort(kernel.AppendTable(nil, wire.Slot(slot), tableDay), p.q.App)
		key, _ := p.v.From(prefix)
		if key == nil {
			break
		}
		if bytes.HasPrefix(key, prefix) {
			p.slots = append(p.slots, wire.Slot(slot))
		}
		slot = max(slot+1, int(kernel.KeySlot(key)))
	}
	return p.slots
}
