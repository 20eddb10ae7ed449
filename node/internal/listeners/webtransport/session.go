package webtransport

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"github.com/quic-go/quic-go/quicvarint"
	wt "github.com/quic-go/webtransport-go"

	"github.com/quorate/quorate/transport"
)

// linger is how long a connection outlives its session. Closing it at once would discard
// the capsule with the close code.
const linger = transport.CloseLinger / 2

// closeCapsule is the type of WT_CLOSE_SESSION, which holds a code of four bytes and a reason.
const closeCapsule = 0x2843

// dataFrame is the type of HTTP/3's DATA frame, which carries capsules.
const dataFrame = 0

// session implements [transport.QUICSession].
type session struct {
	raw     *quic.Conn
	connect *quic.Stream    // of the CONNECT request
	ended   context.Context //nolint:containedctx // the session's lifetime, with the cause that the library's lacks
	end     context.CancelCauseFunc
}

func newSession(raw *quic.Conn, connect *quic.Stream, upgraded *wt.Session) *session {
	ended, end := context.WithCancelCause(context.Background())
	context.AfterFunc(upgraded.Context(), func() {
		_, cause := upgraded.OpenStream() // on a closed session, it returns why
		end(asNative(cause))
	})
	context.AfterFunc(ended, func() {
		select {
		case <-raw.Context().Done():
		case <-time.After(linger):
			_ = raw.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeNoError), "")
		}
	})
	return &session{raw: raw, connect: connect, ended: ended, end: end}
}

func (s *session) Context() context.Context { return s.ended }

func (s *session) RemoteAddr() net.Addr { return s.raw.RemoteAddr() }

// CloseWithError writes the capsule itself. The library sends STOP_SENDING with it, and
// Chromium then reports a lost connection without the code. With session flow control, the library
// writes to this stream too, when a write blocks. So the capsule bypasses the HTTP/3 stream, which
// is not safe for concurrent use, as one whole frame.
func (s *session) CloseWithError(code quic.ApplicationErrorCode, reason string) error {
	if s.ended.Err() != nil {
		return nil
	}
	defer s.end(transport.ErrClosed)
	body := append(binary.BigEndian.AppendUint32(nil, uint32(code)), reason...)
	return errors.Join(s.connect.TryWriteAll(framed(dataFrame, framed(closeCapsule, body))), s.connect.Close())
}

// framed puts a type and a length before a body, as both frames and capsules have them.
func framed(kind uint64, body []byte) []byte {
	return append(quicvarint.Append(quicvarint.Append(nil, kind), uint64(len(body))), body...)
}

// stream implements [transport.QUICStream]. The library has no Peek, so it reads one byte ahead.
type stream struct {
	*wt.Stream

	ahead [1]byte
	held  bool
}

func (s *stream) Peek(one []byte) (int, error) {
	if !s.held {
		if _, err := io.ReadFull(s.Stream, s.ahead[:]); err != nil {
			return 0, asNative(err)
		}
		s.held = true
	}
	return copy(one, s.ahead[:]), nil
}

func (s *stream) Read(p []byte) (int, error) {
	if s.held && len(p) > 0 {
		s.held = false
		return copy(p, s.ahead[:]), nil
	}
	n, err := s.Stream.Read(p)
	return n, asNative(err)
}

func (s *stream) Write(p []byte) (int, error) {
	n, err := s.Stream.Write(p)
	return n, asNative(err)
}

// asNative returns the error that native QUIC has in the same case. Only a session's code is a
// [transport.CloseCode], so the errors of HTTP/3 are not wrapped.
func asNative(err error) error {
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, os.ErrDeadlineExceeded) {
		return err
	}
	if closed, ok := errors.AsType[*wt.SessionError](err); ok {
		return &quic.ApplicationError{Remote: closed.Remote, ErrorCode: quic.ApplicationErrorCode(closed.ErrorCode), ErrorMessage: closed.Message}
	}
	return fmt.Errorf("%w: %s", transport.ErrLost, err.Error())
}
