package client

import (
	"context"
	"crypto/tls"
	"runtime"
	"sync"
	"time"

	"github.com/quorate/quorate/transport"
)

// slowHandshakeLimit is how long an overdue handshake may go on. A node waits as long for a sign-in.
const slowHandshakeLimit = 10 * time.Second

// handshake is the result of dialing a server.
type handshake struct {
	server   Server
	conn     transport.Conn
	err      error
	timeLeft time.Duration // for the sign-in
}

// handshakes dials servers for one goroutine.
//
// When a node dies, all its clients dial the others at once, and handshakes may take longer than the
// timeout. If every client then started over, the nodes would work only on handshakes that nobody
// finishes. So with overlap, an overdue handshake goes on while the next servers are tried, and the
// first one to complete is used.
type handshakes struct {
	dial    Dialer
	tls     *tls.Config
	timeout time.Duration
	overlap bool
	pending map[Server]context.CancelFunc
	results chan handshake
}

func newHandshakes(dial Dialer, o Options, overlap bool) *handshakes {
	return &handshakes{
		dial: dial, tls: withTLSSessions(&o), timeout: o.AttemptTimeout, overlap: overlap,
		pending: map[Server]context.CancelFunc{}, results: make(chan handshake),
	}
}

// try dials a server, and waits for at most the timeout. It may return a connection to a server
// that was tried earlier. An error is always about the given one.
func (h *handshakes) try(ctx context.Context, server Server) handshake {
	if h.overlap {
		yieldToOthers()
	}
	deadline := time.Now().Add(h.timeout)
	waiting, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	if !h.overlap {
		conn, err := h.dial(waiting, server, h.tls)
		return handshake{server, conn, err, time.Until(deadline)}
	}
	if h.pending[server] == nil {
		h.start(ctx, server)
	}
	for {
		select {
		case <-waiting.Done():
			return handshake{server: server, err: waiting.Err()}
		case result := <-h.results:
			delete(h.pending, result.server)
			if result.err == nil || result.server == server {
				return result
			}
		}
	}
}

func (h *handshakes) start(ctx context.Context, server Server) {
	ctx, cancel := context.WithTimeout(ctx, slowHandshakeLimit)
	h.pending[server] = cancel
	go func() {
		defer cancel()
		began := time.Now()
		conn, err := h.dial(ctx, server, h.tls)
		// A node that was slow to shake hands will also be slow to sign the client in.
		h.results <- handshake{server, conn, err, h.timeout + time.Since(began)}
	}()
}

//nolint:gochecknoglobals // the processors are shared by all clients of the process
var yielding sync.Mutex

// yieldToOthers lets one caller go on per pass through the scheduler's run queue, which costs nothing
// in an idle process. Without it, thousands of clients in one process would all start their key
// exchanges at once, and starve the connected ones until those miss their pings and reconnect too.
func yieldToOthers() {
	yielding.Lock()
	defer yielding.Unlock()
	runtime.Gosched()
}

// abandon ends the handshakes that were not used, and waits for them.
func (h *handshakes) abandon() {
	for _, cancel := range h.pending {
		cancel()
	}
	for range len(h.pending) {
		if result := <-h.results; result.err == nil {
			_ = result.conn.Close(transport.CloseNormal, "")
		}
	}
	clear(h.pending)
}
