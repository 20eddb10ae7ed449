package leancloud

import (
	"cmp"
	"context"
	"encoding/json"
	"net/url"
	"strconv"
	"time"
)

// late is how much younger than its neighbours a message may be found: each run looks again
// at what was said so long before the newest message that is there.
const late = 5 * time.Minute

const messagesPath = "/1.2/rtm/messages"

// history takes the messages of all conversations, oldest first: those are what the server
// deletes next, and what is new comes at the end of the file.
type history struct {
	*fetch
	*writer

	recent []recent        // the messages of the last minutes that are there
	known  map[string]bool // their keys
}

// recent is a message that may come again.
type recent struct {
	key   string
	time  int64
	begin int64 // of its line
}

// messagesPlace is where the lines begin that may come again.
type messagesPlace struct {
	Recent int64 `json:"recent"`
}

// message is what is read of one.
type message struct {
	ID           string `json:"msg-id"`
	Conversation string `json:"conv-id"`
	To           string `json:"to"`        // the conversation, where conv-id is something else
	Time         int64  `json:"timestamp"` // ms since 1970
	Patched      int64  `json:"patch-timestamp"`
}

// key is the message's own: copies for several users share its id.
func (m *message) key() string {
	return strconv.FormatInt(m.Time, 10) + " " + m.ID + " " + m.Conversation + " " + m.To
}

// messages asks for page after page, until one has nothing more or what was said since.
func (f *fetch) messages(ctx context.Context, w *writer) error {
	if f.survey.noMessaging && w.Lines == 0 {
		return notServed("instant messaging is switched off, and the app has no conversations")
	}
	h := &history{fetch: f, writer: w, known: map[string]bool{}}
	if err := h.remember(); err != nil {
		return err
	}
	if w.Lines == 0 {
		f.folder.update(func(m *Manifest) {
			m.Edits = Edits{Moment: f.moment}
			m.recountMessages()
		})
	}
	began := latest(f.moment, f.api.serverNow()).UnixMilli()
	end := f.newest(began)
	var from, first int64
	if len(h.recent) > 0 {
		from = h.recent[len(h.recent)-1].time - late.Milliseconds()
	}
	return f.readHistory(ctx, from, newNames[uint64](), func(page []json.RawMessage, read []message, last int64) (bool, error) {
		if err := h.keep(page, read); err != nil {
			return false, err
		}
		first = cmp.Or(first, last)
		f.meter.at(w.name, w.Lines, min(float64(last-first)/float64(max(end-first, 1)), 1))
		return last <= began, nil
	})
}

// readHistory visits the pages of messages after a timestamp, oldest first, while visit returns true.
// A page lacks what a cluster withholds, so visit also gets the time that it reaches. Stored has the
// messages that the caller may drop from the file.
func (f *fetch) readHistory(ctx context.Context, after int64, stored *names[uint64], visit func([]json.RawMessage, []message, int64) (bool, error)) error {
	query := url.Values{"reversed": {"true"}, "limit": {strconv.Itoa(pageSize)}}
	if after > 0 {
		query.Set("timestamp", strconv.FormatInt(after, 10))
	}
	for last := (message{Time: after}); ; {
		var found page
		if err := f.api.get(ctx, messagesPath, query, &found); err != nil || len(found.Items) == 0 {
			return err
		}
		was, read := last, make([]message, len(found.Items))
		var written int64
		for i, text := range found.Items {
			m := &read[i]
			if err := json.Unmarshal(text, m); err != nil || m.ID == "" || m.Time < last.Time-late.Milliseconds() {
				return garbled(messagesPath, "a message that does not come after %d: %s", last.Time, beginning(text))
			}
			last, written = *m, max(written, m.Time, m.Patched)
		}
		verdicts, err := f.verdicts(&found)
		if err == nil {
			err = f.folder.recordMessages(read, verdicts, stored)
		}
		if err != nil {
			return err
		}
		f.folder.update(func(m *Manifest) {
			if m.LastWrite.Message = latest(m.LastWrite.Message, time.UnixMilli(written).UTC()); m.Origin == fromCluster {
				m.countMessages(after, read, verdicts)
			}
		})
		if more, err := visit(passed(found.Items, verdicts), passed(read, verdicts), last.Time); err != nil || !more || last == was {
			return err
		}
		// The last message comes again, because a page may end between copies with one id.
		query.Set("timestamp", strconv.FormatInt(last.Time, 10))
		query.Set("msgid", last.ID)
		query.Set("include_start", "true")
	}
}

// newest is when the last message was sent, for the meter: an app may have been silent for
// years. If the server does not say, it is now.
func (f *fetch) newest(now int64) int64 {
	var m message
	if json.Unmarshal(f.survey.newest, &m) != nil || m.Time <= 0 {
		return now
	}
	return min(m.Time, now)
}

// remember reads the messages that may come again.
func (h *history) remember() error {
	var place messagesPlace
	if err := h.where(&place); err != nil {
		return err
	}
	begin := place.Recent
	return h.folder.lines(h.path, begin, func(next int64, line []byte) error {
		var m message
		err := json.Unmarshal(line, &m)
		h.saw(&m, begin)
		begin = next
		return err
	})
}

// saw remembers a message, and forgets those that are too old to come again.
func (h *history) saw(m *message, begin int64) {
	h.recent = append(h.recent, recent{m.key(), m.Time, begin})
	h.known[m.key()] = true
	for h.recent[0].time < m.Time-late.Milliseconds() {
		delete(h.known, h.recent[0].key)
		h.recent = h.recent[1:]
	}
}

// keep writes what is new in a page.
func (h *history) keep(found []json.RawMessage, read []message) error {
	if len(found) == 0 {
		return nil
	}
	var lines []json.RawMessage
	begin := h.Bytes
	for i, text := range found {
		m := read[i]
		if h.known[m.key()] {
			continue
		}
		lines = append(lines, text)
		h.saw(&m, begin)
		begin += int64(len(text)) + 1
	}
	return h.add(lines, messagesPlace{h.recent[0].begin})
}
