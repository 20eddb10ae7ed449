package webtransport

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	wt "github.com/quic-go/webtransport-go"

	"github.com/quorate/quorate/transport"
)

// linger is how long a connection outlives its session. Closing it at once would discard
// the capsule with the close code.
const linger = transport.CloseLinger / 2

// session implements [transport.QUICSession].
type session struct {
	*wt.Session

	ended context.Context //nolint:containedctx // the session's lifetime, with the cause that the library's lacks
}

func newSession(raw *quic.Conn, s *wt.Session) *session {
	ended, end := context.WithCancelCause(context.Background())
	context.AfterFunc(s.Context(), func() {
		_, cause := s.OpenStream() // on a closed session, it returns why
		end(asNative(cause))
		select {
		case <-raw.Context().Done():
		case <-time.After(linger):
			_ = raw.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeNoError), "")
		}
	})
	return &session{Session: s, ended: ended}
}

func (s *session) Context() context.Context { return s.ended }

func (s *session) CloseWithError(code quic.ApplicationErrorCode, reason string) error {
	return s.Session.CloseWithError(wt.SessionErrorCode(code), reason)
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
