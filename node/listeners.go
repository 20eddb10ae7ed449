package node

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/oslimit"
	"github.com/quorate/quorate/node/internal/listeners/acme"
	"github.com/quorate/quorate/node/internal/listeners/certs"
	"github.com/quorate/quorate/node/internal/listeners/httpfront"
	"github.com/quorate/quorate/node/internal/listeners/proxy"
	"github.com/quorate/quorate/node/internal/listeners/webtransport"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/transport"
)

// sockets are the doors for clients on a machine: TCP for HTTP and WebSocket, UDP
// with the same port for QUIC and WebTransport.
type sockets struct {
	cfg    Config
	certs  *Certificates
	public acme.Server
	logger *slog.Logger

	handshakes *admission.Handshakes
	resumed    atomic.Uint64 // handshakes that used a session ticket

	tcp     net.Listener
	proxied net.Listener // nil without proxy.listen
	udp     net.PacketConn
	edge    *transport.Edge
	server  *http.Server
	served  errgroup.Group
	gate    *httpfront.StartupGate
	serve   atomic.Pointer[func(transport.ClientConn)] // set before a client can come
	once    sync.Once
}

// listen takes the ports, and answers with starting until open is called. It is
// Env.Ports.
func (s *sockets) listen(ctx context.Context, starting http.Handler) (io.Closer, error) {
	proxies, err := proxy.ParseTrusted(s.cfg.Proxy.Trusted)
	if err != nil {
		return nil, err
	}
	if err := s.take(ctx); err != nil {
		return nil, err
	}
	s.gate = httpfront.NewStartupGate(starting)
	opts := transport.EdgeOptions{Logger: s.logger, MaxPendingPerPrefix: s.cfg.Listen.PerAddress, Proxies: proxies}
	if s.cfg.TLS.PlainClients && len(proxies) == 0 && opts.MaxPendingPerPrefix == 0 {
		opts.MaxPendingPerPrefix = math.MaxInt
	}
	if !s.cfg.Listen.NoWebTransport {
		opts.WebTransport = webtransport.Server{}
	}
	s.edge = transport.NewEdge(func(c transport.ClientConn) { (*s.serve.Load())(c) }, opts)
	s.server = &http.Server{
		Handler:  s.handshakes.NoteProbes(proxies.Handler(s.gate, httpfront.WriteError)),
		ErrorLog: httpfront.ErrorLog(s.logger),
	}
	s.edge.GuardHTTP(s.server)
	limit := s.socketLimit()
	s.serveHTTP(limit.Apply(s.tcp))
	if s.proxied != nil {
		s.serveHTTP(proxies.Listen(limit.Apply(s.proxied), s.logger))
	}
	return s, nil
}

func (s *sockets) serveHTTP(l net.Listener) {
	if !s.cfg.TLS.PlainClients {
		l = tls.NewListener(l, s.handshakes.Limit(s.httpsConfig()))
	}
	s.served.Go(func() error { return s.server.Serve(l) })
}

// take takes the ports. That of the gossip, which opens last, is only tried.
func (s *sockets) take(ctx context.Context) (err error) {
	var lc net.ListenConfig
	if s.cfg.Gossip.Key != "" {
		try, err := lc.Listen(ctx, "tcp", s.cfg.Listen.Gossip)
		if err != nil {
			return fmt.Errorf("listen for gossip: %w", taken(err))
		}
		if err := try.Close(); err != nil {
			return fmt.Errorf("try the port of the gossip: %w", err)
		}
	}
	if s.tcp, err = lc.Listen(ctx, "tcp", s.cfg.Listen.Client); err != nil {
		return fmt.Errorf("listen for clients: %w", taken(err))
	}
	if s.udp, err = lc.ListenPacket(ctx, "udp", s.tcp.Addr().String()); err != nil {
		return errors.Join(fmt.Errorf("listen for clients: %w", taken(err)), s.tcp.Close())
	}
	if s.cfg.Proxy.Listen != "" {
		if s.proxied, err = lc.Listen(ctx, "tcp", s.cfg.Proxy.Listen); err != nil {
			return errors.Join(fmt.Errorf("listen for proxies: %w", taken(err)), s.tcp.Close(), s.udp.Close())
		}
	}
	return nil
}

// taken says what to do about a port that another process has.
func taken(err error) error {
	if errors.Is(err, syscall.EADDRINUSE) {
		return fmt.Errorf("%w: another process listens there, perhaps this node itself", err)
	}
	return err
}

// socketLimit bounds the sockets of clients by the files that the process may have
// open, so that the stores never go without.
func (s *sockets) socketLimit() *transport.SocketLimit {
	files := oslimit.OpenFiles()
	most := oslimit.MaxClients(files)
	s.logger.Info("sockets for clients", "max", most, "open_files", files)
	if files < oslimit.EnoughFiles {
		s.logger.Warn("this process may have few files open, and so few clients: raise the limit (ulimit -n; systemd: LimitNOFILE=1048576)", "open_files", files)
	}
	told := rate.Sometimes{Interval: time.Minute}
	return httpfront.LimitClients(s.server, most, func() {
		told.Do(func() {
			s.logger.Warn("clients are refused: all sockets are taken. Raise the limit of open files, or add nodes", "max", most)
		})
	})
}

// open serves clients. It is Env.Clients.
func (s *sockets) open(_ context.Context, serve func(transport.ClientConn), web WebHandlers) (ClientDoors, error) {
	s.serve.Store(&serve)
	if err := s.listenQUIC(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.gate.Open(httpfront.SplitWebSockets(s.edge.WebSocket(), httpfront.RefuseWhile(web.Isolated, s.edge.LeanMessage(web.Lean)), web.Plain))
	return s, nil
}

// listenQUIC accepts clients on QUIC, and says when the kernel's buffers are too
// small for many of them.
func (s *sockets) listenQUIC() error {
	// Otherwise the library says so itself, past our log.
	if err := os.Setenv("QUIC_GO_DISABLE_RECEIVE_BUFFER_WARNING", "true"); err != nil {
		return err
	}
	if err := forget(s.udp); err != nil {
		return err
	}
	pair := s.certs.ClientFacing()
	if err := s.edge.ListenQUIC(s.udp, s.handshakes.Limit(s.tlsConfig()), pair, s.cfg.Node); err != nil {
		return err
	}
	receive, send := oslimit.UDPBuffers(s.udp)
	warnOfBuffers(receive, send, s.logger)
	return nil
}

// forget discards the packets that arrived while the node was starting. Their senders have retried
// or gone elsewhere, and would take the places of new clients.
func forget(packets net.PacketConn) error {
	const maxPackets = 1 << 15 // more than the buffer holds; a flood would never let it become empty
	raw, err := packets.(*net.UDPConn).SyscallConn()
	if err == nil {
		err = raw.Control(func(fd uintptr) {
			var scrap [1]byte
			for range maxPackets {
				if _, err := syscall.Read(int(fd), scrap[:]); err != nil {
					return // the socket does not block, so it is empty; QUIC reports any other error
				}
			}
		})
	}
	if err != nil {
		return fmt.Errorf("empty the socket of QUIC: %w", err)
	}
	return nil
}

// warnOfBuffers says what to set when the kernel has given less than the library
// has asked for.
func warnOfBuffers(receive, send int, logger *slog.Logger) {
	if min(receive, send) < oslimit.QUICBuffer {
		logger.Warn("the kernel's buffers for UDP are small, so QUIC loses packets under load: set the sysctls net.core.rmem_max and net.core.wmem_max to 7500000",
			"receive_bytes", receive, "send_bytes", send)
	}
}

// tlsConfig presents a name's public certificate, or else the node's own.
func (s *sockets) tlsConfig() *tls.Config {
	c := certs.ShareTickets(s.public.Present(transport.ServerTLS(s.certs.ClientFacing)), clock.System)
	c.VerifyConnection = func(state tls.ConnectionState) error {
		if state.DidResume {
			s.resumed.Add(1)
		}
		return nil
	}
	return c
}

// httpsConfig is the configuration for HTTPS: the protocols of QUIC are not
// offered there.
func (s *sockets) httpsConfig() *tls.Config {
	c := s.tlsConfig()
	c.GetConfigForClient = s.public.AnswerTLS
	c.NextProtos = []string{"http/1.1"}
	return c
}

// Addresses implements ClientDoors.
func (s *sockets) Addresses() (string, string) {
	return s.tcp.Addr().String(), s.udp.LocalAddr().String()
}

// Metrics implements ClientDoors.
func (s *sockets) Metrics() transport.EdgeMetrics { return s.edge.Metrics() }

// closeTimeout bounds how long requests over HTTP may take when the node stops.
const closeTimeout = time.Second

// Close implements ClientDoors, and gives the ports back. Only the first call
// does anything.
func (s *sockets) Close() error {
	var err error
	s.once.Do(func() {
		ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
		defer cancel()
		err = s.server.Shutdown(ctx)
		if errors.Is(err, context.DeadlineExceeded) {
			err = s.server.Close()
		}
		if served := s.served.Wait(); !errors.Is(served, http.ErrServerClosed) {
			err = errors.Join(err, served)
		}
		err = errors.Join(err, s.edge.Close())
		_ = s.udp.Close() // the edge has, if it had it
	})
	return err
}
