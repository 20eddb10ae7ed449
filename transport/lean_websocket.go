package transport

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"
)

// The WebSocket subprotocols of LeanMessage, LeanCloud's chat protocol. Current clients use these four. The base64
// variants use text messages, for clients without binary support. If the subprotocol's name ends in 1, the client
// receives the messages that it missed while offline. If the name ends in 3, the client receives only the number of
// missed messages.
const (
	LeanProtobuf1 = "lc.protobuf2.1"
	LeanProtobuf3 = "lc.protobuf2.3"
	LeanBase641   = "lc.proto2base64.1"
	LeanBase643   = "lc.proto2base64.3"
)

// leanFamilies lists the supported subprotocol families. A family is a subprotocol's name without its last digit. The
// value is true if the family uses text messages. The commands of the older families are a subset of those of the
// current families.
//
//nolint:gochecknoglobals // a lookup table
var leanFamilies = map[string]bool{"lc.protobuf2.": false, "lc.protobuf.": false, "lc.proto2base64.": true, "lc.protobase64.": true}

// leanFamily reports whether a subprotocol uses text messages, and whether it is supported.
func leanFamily(subprotocol string) (text, known bool) {
	version := subprotocol[max(0, len(subprotocol)-1):]
	text, known = leanFamilies[strings.TrimSuffix(subprotocol, version)]
	return text, known && (version == "1" || version == "2" || version == "3")
}

// LeanWantsMissed reports whether clients of a subprotocol expect their missed messages, rather than only a count.
func LeanWantsMissed(subprotocol string) bool { return strings.HasSuffix(subprotocol, ".1") }

// Size limits of a decoded client message. LeanHelloBytes applies before sign-in, and LeanCommandBytes after it.
//
// LeanCommandBytes fits the largest message text that any app can allow, plus the rest of the command. If an app sets a
// lower limit, that limit is checked after the message has been read. That way the client gets an error response
// instead of a closed socket.
const (
	LeanCommandBytes = 48 << 10
	LeanHelloBytes   = 5 << 10
)

const (
	// leanWriteBytes is the approximate size of one socket write.
	leanWriteBytes = 64 << 10
	// maxHeaderBytes is the longest WebSocket frame header that a server writes.
	maxHeaderBytes = 10
)

// The first header byte of each type of WebSocket frame, with the FIN bit set.
const (
	frameText   byte = 0x80 | websocket.TextMessage
	frameBinary byte = 0x80 | websocket.BinaryMessage
	frameClose  byte = 0x80 | websocket.CloseMessage
	framePing   byte = 0x80 | websocket.PingMessage
	framePong   byte = 0x80 | websocket.PongMessage
)

// LeanMessage is a message to a client: Head followed by the optional Body. Many messages may share one Body.
type LeanMessage struct {
	Head, Body []byte
}

// Len is the message's length.
func (m LeanMessage) Len() int { return len(m.Head) + len(m.Body) }

// LeanSocket is the server side of a WebSocket that uses the LeanMessage protocol. One goroutine reads and one writes.
// The other methods may be called from any goroutine.
type LeanSocket struct {
	raw         *websocket.Conn
	subprotocol string
	isText      bool   // messages are base64 text
	remote      string // the client's address; differs from the socket's behind a proxy
	origin      string // the Origin header; empty if the client is not a web page
	edge        *Edge
	slot        *pendingSlot // counts the socket against the limit on connections that have not signed in
	closeState  closeState
	idleTimeout atomic.Int64 // nanoseconds; 0: the read deadline is fixed
	signedIn    atomic.Bool

	// Owned by the reading goroutine.
	lastMessage *[]byte   // pooled buffer that holds the last message read
	protocolErr error     // the protocol error in that message, if any
	lastPong    time.Time // when the last ping was answered

	write         sync.Mutex                    // held while writing to the socket
	writeDeadline atomic.Int64                  // the write deadline in Unix nanoseconds; 0: none
	pong          atomic.Pointer[[]byte]        // a pending pong; whichever goroutine holds the write lock sends it
	ping          atomic.Bool                   // a ping is pending; whichever goroutine holds the write lock sends it
	alive         atomic.Pointer[chan struct{}] // if not nil, closed when anything arrives from the client
}

//nolint:gochecknoglobals // shared by all sockets of the process, which is their point
var (
	leanReads  = sync.Pool{New: func() any { return new(make([]byte, 0, LeanHelloBytes)) }}
	leanWrites = sync.Pool{New: func() any { return new(make([]byte, 0, leanWriteBytes)) }}
)

func newLeanSocket(e *Edge, raw *websocket.Conn, subprotocol string, slot *pendingSlot) *LeanSocket {
	s := &LeanSocket{raw: raw, subprotocol: subprotocol, edge: e, slot: slot}
	s.isText, _ = leanFamily(subprotocol)
	raw.SetPingHandler(s.answerPing)
	raw.SetPongHandler(func(string) error {
		s.notifyAlive()
		return s.extendDeadline()
	})
	raw.SetCloseHandler(func(int, string) error { return nil }) // Close sends the reply
	return s
}

// Subprotocol returns the negotiated subprotocol.
func (s *LeanSocket) Subprotocol() string { return s.subprotocol }

// Origin returns the origin of the web page that opened the socket, or "" if the client is not a web page.
func (s *LeanSocket) Origin() string { return s.origin }

// RemoteAddr returns the client's address, for display.
func (s *LeanSocket) RemoteAddr() string { return s.remote }

// SignedIn marks the client as authenticated. It raises the message size limit. The socket no longer counts against
// [EdgeOptions.MaxPending].
func (s *LeanSocket) SignedIn() {
	s.signedIn.Store(true)
	s.slot.release()
}

// limit returns the current maximum message size.
func (s *LeanSocket) limit() int {
	if s.signedIn.Load() {
		return LeanCommandBytes
	}
	return LeanHelloBytes
}

// ReadMessage returns the next decoded message, which is valid until the next call. It returns ErrFrameTooLarge or
// ErrMalformed if the client violates the protocol. Other errors are the same as for [Conn].
func (s *LeanSocket) ReadMessage() ([]byte, error) {
	if s.lastMessage != nil {
		if cap(*s.lastMessage) <= 4*LeanHelloBytes {
			leanReads.Put(s.lastMessage)
		}
		s.lastMessage = nil
	}
	if err := s.extendDeadline(); err != nil {
		return nil, s.closeState.connError("read", err)
	}
	_, err := s.closeState.read(nil, s.readMessage)
	switch {
	case s.protocolErr != nil:
		return nil, s.protocolErr
	case errors.Is(err, errBoundary):
		return *s.lastMessage, nil
	default:
		return nil, s.closeState.connError("read", err)
	}
}

// readMessage reads a whole message into s.lastMessage, and returns errBoundary to signal success. It reports an
// invalid message through s.protocolErr and not as a read error. The reason is that Close does not drain the socket
// after a read error. Without draining, the client might not receive the close reason.
func (s *LeanSocket) readMessage([]byte) (int, error) {
	kind, msg, err := s.raw.NextReader()
	if err != nil {
		return 0, s.closeState.translate(err)
	}
	s.notifyAlive()
	limit, want := s.limit(), websocket.BinaryMessage
	if s.isText {
		limit, want = base64.StdEncoding.EncodedLen(limit), websocket.TextMessage
	}
	if kind != want {
		s.protocolErr = fmt.Errorf("%w: a message of the other kind", ErrMalformed)
		return 0, errBoundary
	}
	s.lastMessage = leanReads.Get().(*[]byte)
	into := bytes.NewBuffer((*s.lastMessage)[:0])
	if _, err := into.ReadFrom(io.LimitReader(msg, int64(limit)+1)); err != nil {
		return 0, s.closeState.translate(err)
	}
	*s.lastMessage = into.Bytes()
	if into.Len() > limit {
		s.protocolErr = fmt.Errorf("%w: expected at most %d bytes", ErrFrameTooLarge, s.limit())
	} else if s.isText {
		s.decode()
	}
	return 0, errBoundary
}

// decode decodes the base64 message in s.lastMessage.
func (s *LeanSocket) decode() {
	decoded, err := base64.StdEncoding.AppendDecode(nil, *s.lastMessage)
	switch {
	case err != nil:
		s.protocolErr = fmt.Errorf("%w: %w", ErrMalformed, err)
	case len(decoded) > s.limit():
		s.protocolErr = fmt.Errorf("%w: expected at most %d bytes", ErrFrameTooLarge, s.limit())
	default:
		*s.lastMessage = decoded
	}
}

// SetReadDeadline sets the deadline for current and future reads. It cancels the timeout set by SetSilence.
func (s *LeanSocket) SetReadDeadline(t time.Time) error {
	s.idleTimeout.Store(0)
	if s.closeState.closed.Load() {
		return nil // Close has set its own deadline
	}
	return s.raw.SetReadDeadline(t)
}

// SetSilence sets an idle timeout. Reads fail if nothing, not even a ping, arrives from the client for d.
func (s *LeanSocket) SetSilence(d time.Duration) error {
	s.idleTimeout.Store(int64(d))
	return s.extendDeadline()
}

// Ping sends a ping, and reports whether anything arrived from the client before ctx was done.
func (s *LeanSocket) Ping(ctx context.Context) bool {
	fresh := make(chan struct{})
	for !s.alive.CompareAndSwap(nil, &fresh) {
		if existing := s.alive.Load(); existing != nil { // share the channel of a concurrent Ping
			fresh = *existing
			break
		}
	}
	s.ping.Store(true)
	if s.write.TryLock() {
		s.unlockWrite()
	}
	select {
	case <-fresh:
		return true
	case <-ctx.Done():
		return false
	}
}

// notifyAlive wakes the Ping calls that are waiting.
func (s *LeanSocket) notifyAlive() {
	if s.alive.Load() == nil {
		return // the common case: no Ping is waiting
	}
	if alive := s.alive.Swap(nil); alive != nil {
		close(*alive)
	}
}

// extendDeadline restarts the idle timeout, if one is set.
func (s *LeanSocket) extendDeadline() error {
	silence := time.Duration(s.idleTimeout.Load())
	if silence == 0 || s.closeState.closed.Load() {
		return nil
	}
	return s.raw.SetReadDeadline(time.Now().Add(silence))
}

// SetWriteDeadline sets the deadline for future writes. The zero time means no deadline.
func (s *LeanSocket) SetWriteDeadline(t time.Time) error {
	if t.IsZero() {
		s.writeDeadline.Store(0)
		return nil
	}
	s.writeDeadline.Store(t.UnixNano())
	return nil
}

// WriteMessages sends the messages, in order, in one write, or a few when they
// are large. After an error the socket cannot be written any more.
func (s *LeanSocket) WriteMessages(messages []LeanMessage) error {
	if s.closeState.closed.Load() {
		return ErrClosed
	}
	s.write.Lock()
	err := s.writeLocked(messages)
	s.unlockWrite()
	return s.closeState.connError("write", err)
}

func (s *LeanSocket) writeLocked(messages []LeanMessage) error {
	var until time.Time
	if nanos := s.writeDeadline.Load(); nanos != 0 {
		until = time.Unix(0, nanos)
	}
	if s.closeState.closed.Load() {
		return ErrClosed
	}
	if err := s.raw.NetConn().SetWriteDeadline(until); err != nil {
		return err
	}
	buffer := leanWrites.Get().(*[]byte)
	defer leanWrites.Put(buffer)
	b := (*buffer)[:0]
	for _, m := range messages {
		if len(b) > 0 && len(b)+maxHeaderBytes+m.Len() > leanWriteBytes {
			if _, err := s.raw.NetConn().Write(b); err != nil {
				return err
			}
			b = b[:0]
		}
		b = s.appendMessage(b, m)
	}
	_, err := s.raw.NetConn().Write(b)
	if cap(b) <= 2*leanWriteBytes { // do not pool a large buffer
		*buffer = b
	}
	return err
}

func (s *LeanSocket) appendMessage(b []byte, m LeanMessage) []byte {
	if !s.isText {
		b = appendFrameHeader(b, frameBinary, m.Len())
		return append(append(b, m.Head...), m.Body...)
	}
	b = appendFrameHeader(b, frameText, base64.StdEncoding.EncodedLen(m.Len()))
	if len(m.Body) == 0 {
		return base64.StdEncoding.AppendEncode(b, m.Head)
	}
	return base64.StdEncoding.AppendEncode(b, slices.Concat(m.Head, m.Body))
}

// appendFrameHeader appends a server's WebSocket frame header, which has no mask.
func appendFrameHeader(b []byte, first byte, size int) []byte {
	switch {
	case size < 126:
		return append(b, first, byte(size))
	case size < 1<<16:
		return binary.BigEndian.AppendUint16(append(b, first, 126), uint16(size))
	default:
		return binary.BigEndian.AppendUint64(append(b, first, 127), uint64(size))
	}
}

// answerPing queues a pong. It runs on the reading goroutine, so it does not wait for the write lock. If another
// goroutine holds that lock, that goroutine sends the pong.
func (s *LeanSocket) answerPing(data string) error {
	s.notifyAlive()
	if err := s.extendDeadline(); err != nil {
		return err
	}
	now := time.Now()
	if now.Sub(s.lastPong) < pongGap {
		return nil
	}
	s.lastPong = now
	frame := append(appendFrameHeader(nil, framePong, len(data)), data...)
	s.pong.Store(&frame)
	if s.write.TryLock() {
		s.unlockWrite()
	}
	return nil // when the pong cannot be written, the next read fails too
}

// unlockWrite sends any pending pong and ping, and releases the write lock. After unlocking, it checks again for a
// pending pong or ping, so that one that was queued in the meantime is not left unsent.
func (s *LeanSocket) unlockWrite() {
	for {
		if frame := s.pong.Swap(nil); frame != nil {
			s.controlLocked(*frame)
		}
		if s.ping.Swap(false) {
			s.controlLocked(appendFrameHeader(nil, framePing, 0))
		}
		s.write.Unlock()
		if s.pong.Load() == nil && !s.ping.Load() || !s.write.TryLock() {
			return
		}
	}
}

// controlLocked writes a control frame.
func (s *LeanSocket) controlLocked(frame []byte) {
	if !s.closeState.closed.Load() {
		_ = s.raw.NetConn().SetWriteDeadline(time.Now().Add(CloseLinger))
		_, _ = s.raw.NetConn().Write(frame)
	}
}

// Close flushes pending writes, sends the status and reason to the client, and closes the connection. It takes at most
// twice CloseLinger. Only the first call has an effect.
func (s *LeanSocket) Close(status int, reason string) error {
	if s.closeState.closed.Swap(true) {
		return nil
	}
	until := time.Now().Add(CloseLinger)
	// The deadline also interrupts a write that is blocked on a slow reader.
	err := s.raw.NetConn().SetDeadline(until)
	if err == nil {
		payload := websocket.FormatCloseMessage(status, cutReason(reason))
		s.write.Lock()
		_, err = s.raw.NetConn().Write(append(appendFrameHeader(nil, frameClose, len(payload)), payload...))
		s.write.Unlock()
	}
	if err == nil {
		s.closeState.drain(until, s.discard)
	}
	if err := s.raw.Close(); err != nil && !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("close a socket: %w", err)
	}
	return nil
}

// discard reads and drops one message.
func (s *LeanSocket) discard([]byte) (int, error) {
	_, msg, err := s.raw.NextReader()
	if err == nil {
		_, err = io.Copy(io.Discard, msg)
	}
	return 0, err
}

func (s *LeanSocket) goAway() { _ = s.Close(websocket.CloseGoingAway, "the node stops") }

// WantsLean reports whether r is a WebSocket upgrade that offers a LeanMessage subprotocol, in a header or in the URL's
// query.
func WantsLean(r *http.Request) bool {
	isLean := func(p string) bool { return strings.HasPrefix(p, "lc.") }
	return websocket.IsWebSocketUpgrade(r) && (slices.ContainsFunc(websocket.Subprotocols(r), isLean) || isLean(r.URL.Query().Get("subprotocol")))
}

// leanSubprotocol chooses the subprotocol. If the client offers none, the default is LeanProtobuf3. The second result
// (echo) is true if the client made its offer in a header and not in the URL. In that case the response must name the
// chosen subprotocol.
func leanSubprotocol(r *http.Request) (chosen string, echo bool, err error) {
	offered := websocket.Subprotocols(r)
	if len(offered) == 0 {
		asked := r.URL.Query().Get("subprotocol")
		if asked == "" {
			return LeanProtobuf3, false, nil
		}
		offered = []string{asked}
	} else {
		echo = true
	}
	for _, o := range offered {
		if _, known := leanFamily(o); known {
			return o, echo, nil
		}
	}
	return "", false, fmt.Errorf("the subprotocol %s is not spoken here, expected %s or %s: SDKs for JavaScript work from version 3 on, and those for C# and Unity from 2",
		strings.Join(offered, ", "), LeanProtobuf3, LeanBase643)
}

// LeanMessage returns the HTTP handler for LeanMessage WebSockets. It calls serve in a separate goroutine for each
// socket, and closes the socket when serve returns.
//
// Every origin is accepted, which is safe because clients authenticate by signing in and not with cookies. To restrict
// origins, check [LeanSocket.Origin].
func (e *Edge) LeanMessage(serve func(*LeanSocket)) http.Handler {
	return &leanHandler{edge: e, serve: serve, upgrader: websocket.Upgrader{
		HandshakeTimeout: e.opts.SignInTimeout,
		ReadBufferSize:   wsReadBuffer,
		WriteBufferSize:  wsReadBuffer, // unused: writes bypass this buffer
		WriteBufferPool:  &sync.Pool{},
		CheckOrigin:      func(*http.Request) bool { return true },
	}}
}

type leanHandler struct {
	edge     *Edge
	serve    func(*LeanSocket)
	upgrader websocket.Upgrader
}

func (h *leanHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !websocket.IsWebSocketUpgrade(r) {
		w.Header().Set("Upgrade", "websocket")
		http.Error(w, "this is a WebSocket endpoint", http.StatusUpgradeRequired)
		return
	}
	subprotocol, echo, err := leanSubprotocol(r)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	slot, err := h.edge.acquireSlot(r.RemoteAddr)
	if err != nil {
		w.Header().Set("Retry-After", "10")
		http.Error(w, "too many connections", http.StatusServiceUnavailable)
		return
	}
	header := http.Header{}
	if echo {
		header.Set("Sec-WebSocket-Protocol", subprotocol)
	}
	raw, err := h.upgrader.Upgrade(w, r, header)
	if err != nil {
		slot.release() // Upgrade has already sent the error response
		return
	}
	s := newLeanSocket(h.edge, raw, subprotocol, slot)
	s.remote, s.origin = r.RemoteAddr, r.Header.Get("Origin")
	// Use a new goroutine to free the HTTP request's memory, as wsHandler does.
	if h.edge.start(func() { h.edge.runLean(s, h.serve) }) != nil {
		slot.release()
		_ = raw.Close()
	}
}

// runLean serves one socket on the calling goroutine. The caller must be a goroutine that [Edge.Close] waits for.
func (e *Edge) runLean(s *LeanSocket, serve func(*LeanSocket)) {
	defer s.slot.release()
	number, err := e.add(s)
	if err != nil {
		e.stats.refused.Add(1)
		_ = s.Close(wsStatus(refusalCode(err)), "")
		return
	}
	e.stats.accepted.Add(1)
	serve(s)
	_ = s.Close(websocket.CloseNormalClosure, "")
	e.remove(number)
}
