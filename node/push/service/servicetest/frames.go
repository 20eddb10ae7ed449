package servicetest

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
)

// line is one connection of HTTP/2, made of frames, because Go's own server can neither refuse
// streams at will nor say why it ends a connection.
type line struct {
	conn   net.Conn
	frames *http2.Framer
	// heard is called for each whole request, with the lock and with the highest stream that was
	// heard before; it shall not wait.
	heard func(s *stream, before uint32)

	silent atomic.Bool // hears, and says nothing

	mu     sync.Mutex // of all writes, and what follows
	text   bytes.Buffer
	header *hpack.Encoder
	limit  uint32 // streams at a time
	open   map[uint32]*stream
	last   uint32 // the highest stream that was heard
	most   int    // streams that were open at once
	above  int    // streams that came above the limit
	over   bool   // says that it takes no more streams
}

// stream is one request.
type stream struct {
	id     uint32
	path   string
	method string
	header http.Header
	body   []byte
}

// wayBack is how long a client can send before it hears how many requests it may send.
const wayBack = 10 * time.Millisecond

var errNoHTTP2 = errors.New("this is not HTTP/2")

// newLine greets a client that has connected.
func newLine(conn *tls.Conn, limit uint32, heard func(*stream, uint32)) (*line, error) {
	if err := conn.Handshake(); err != nil { //nolint:noctx // the test closes the connection
		return nil, err
	}
	preface := make([]byte, len(http2.ClientPreface))
	if _, err := io.ReadFull(conn, preface); err != nil || string(preface) != http2.ClientPreface {
		return nil, errNoHTTP2
	}
	l := &line{conn: conn, frames: http2.NewFramer(conn, conn), heard: heard, limit: limit, open: map[uint32]*stream{}}
	l.frames.ReadMetaHeaders = hpack.NewDecoder(4096, nil)
	l.header = hpack.NewEncoder(&l.text)
	time.Sleep(wayBack) // of the bubble's clock, as a rule
	return l, l.frames.WriteSettings(http2.Setting{ID: http2.SettingMaxConcurrentStreams, Val: limit})
}

// run reads frames until the connection ends.
func (l *line) run() {
	for {
		frame, err := l.frames.ReadFrame()
		if err == nil && l.silent.Load() {
			continue
		}
		if err != nil || l.read(frame) != nil {
			_ = l.conn.Close()
			return
		}
	}
}

func (l *line) read(frame http2.Frame) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch f := frame.(type) {
	case *http2.SettingsFrame:
		if !f.IsAck() {
			return l.frames.WriteSettingsAck()
		}
	case *http2.PingFrame:
		if !f.IsAck() {
			return l.frames.WritePing(true, f.Data)
		}
	case *http2.RSTStreamFrame:
		delete(l.open, f.StreamID)
	case *http2.MetaHeadersFrame:
		return l.begin(f)
	case *http2.DataFrame:
		return l.more(f)
	}
	return nil
}

func (l *line) begin(f *http2.MetaHeadersFrame) error {
	if l.over {
		return nil // as who has sent GOAWAY does
	}
	if len(l.open) >= int(l.limit) {
		l.above++
		l.refuseLocked(f.StreamID)
		return nil
	}
	s := &stream{id: f.StreamID, path: f.PseudoValue("path"), method: f.PseudoValue("method"), header: http.Header{}}
	for _, field := range f.RegularFields() {
		s.header.Add(field.Name, field.Value)
	}
	l.open[s.id] = s
	l.most = max(l.most, len(l.open))
	if f.StreamEnded() {
		l.complete(s)
	}
	return nil
}

func (l *line) more(f *http2.DataFrame) error {
	if n := uint32(len(f.Data())); n > 0 {
		if err := l.frames.WriteWindowUpdate(0, n); err != nil {
			return err
		}
	}
	s := l.open[f.StreamID]
	if s == nil {
		return nil
	}
	if s.body = append(s.body, f.Data()...); len(s.body) > maxBody {
		return errors.New("the request is too long")
	}
	if f.StreamEnded() {
		l.complete(s)
	}
	return nil
}

func (l *line) complete(s *stream) {
	before := l.last
	l.last = max(l.last, s.id)
	l.heard(s, before)
}

// answer answers a stream, if the client still wants it, and returns whether it did.
func (l *line) answer(s *stream, r *Reply) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open[s.id] == nil {
		return false
	}
	delete(l.open, s.id)
	l.text.Reset()
	_ = l.header.WriteField(hpack.HeaderField{Name: ":status", Value: strconv.Itoa(r.Status)}) // into memory
	for name, value := range r.Header {
		_ = l.header.WriteField(hpack.HeaderField{Name: strings.ToLower(name), Value: value})
	}
	body, _ := json.Marshal(r.Body)
	if r.Body == nil {
		body = nil
	}
	err := l.frames.WriteHeaders(http2.HeadersFrameParam{StreamID: s.id, BlockFragment: l.text.Bytes(), EndHeaders: true, EndStream: body == nil})
	if err == nil && body != nil {
		err = l.frames.WriteData(s.id, true, body)
	}
	if l.over && len(l.open) == 0 {
		l.hangUp()
	}
	return err == nil
}

// allow changes how many streams there may be at a time.
func (l *line) allow(streams uint32) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.limit != streams {
		l.limit = streams
		_ = l.frames.WriteSettings(http2.Setting{ID: http2.SettingMaxConcurrentStreams, Val: streams}) // who reads sees the end
	}
}

// refuseLocked says that a request was not heard, as above the limit.
func (l *line) refuseLocked(id uint32) {
	delete(l.open, id)
	_ = l.frames.WriteRSTStream(id, http2.ErrCodeRefusedStream) // who reads sees the end
}

// goAwayLocked says that the connection ends, and why. Streams above the last one that is named
// were not heard, and are forgotten. The reader calls it, with the lock.
func (l *line) goAwayLocked(last uint32, code http2.ErrCode, reason string) {
	text, _ := json.Marshal(map[string]string{"reason": reason})
	l.over = true
	_ = l.frames.WriteGoAway(last, code, text) // who reads sees the end
	for id := range l.open {
		if id > last {
			delete(l.open, id)
		}
	}
	if len(l.open) == 0 {
		l.hangUp()
	}
}

// hangUp ends the connection, but not at once: over TCP, what a client writes before it has read the
// end does not fail.
func (l *line) hangUp() { time.AfterFunc(time.Millisecond, func() { _ = l.conn.Close() }) }
