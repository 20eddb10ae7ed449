package sessions

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/transport"
)

// RenewInterval is how often a busy session may move to a fresh goroutine. An idle session
// then soon has a small stack, and the cost is not measurable.
// The old goroutine also returns its unused marking credit to the garbage collector. Thousands of
// sessions that each keep theirs would do a whole collection at once, and stall the node.
const RenewInterval = 200 * time.Millisecond

// Serve runs a native session, in one goroutine after another. The context need not end: the listeners close
// the connections when the node stops.
func Serve(ctx context.Context, conn transport.ClientConn, s *session.Session, logger *slog.Logger) {
	err := s.Serve(ctx)
	switch {
	case errors.Is(err, session.ErrRenew):
		conn.Continue(func() { Serve(ctx, conn, s, logger) })
	case err != nil:
		logger.Debug("session ended", "session", s.Name, "remote", conn.RemoteAddr(), "kind", conn.Kind(), "error", err)
	}
}
