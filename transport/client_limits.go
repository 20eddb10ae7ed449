package transport

import (
	"log/slog"
	"runtime"
	"time"

	"github.com/quorate/quorate/wire"
)

// Proxies identifies proxy addresses, which many clients share.
type Proxies interface {
	IsProxy(remote string) bool
}

// EdgeOptions tune an [Edge], which accepts the connections of clients. The zero value is ready to use.
type EdgeOptions struct {
	// MaxConns bounds all connections. More are refused. Default 100,000.
	MaxConns int

	// MaxPending bounds the pending connections, which are those that have not signed in yet, including handshakes.
	// Further connections are refused. Above half of this limit, QUIC clients must pass address validation first.
	// Default 4,096.
	MaxPending int

	// MaxPendingPerPrefix bounds the pending connections from one IPv4 address or IPv6 /64. More are refused. Default
	// 200.
	MaxPendingPerPrefix int

	// Proxies are exempt from MaxPendingPerPrefix. Default: none.
	Proxies Proxies

	// SignInTimeout bounds the time from the end of a connection's handshake to the call of [ClientConn.SignedIn].
	// After this time, reads fail with a deadline error. It also bounds each step of the handshake separately. Default
	// 10s.
	SignInTimeout time.Duration

	// HelloBytes bounds each frame before sign-in, and SignInBytes bounds the total size of those frames. If either
	// limit is exceeded, reads fail with ErrFrameTooLarge. The defaults are wire.MaxHelloBytes and 16 KiB.
	HelloBytes, SignInBytes int

	// FrameBytes bounds each frame after sign-in. Default wire.MaxFrameBytes.
	FrameBytes int

	// HandshakeRate is how many QUIC handshakes per second may start from unvalidated addresses. Beyond this rate, a
	// client must first prove its address by answering a QUIC Retry packet. Default 500 per processor.
	HandshakeRate int

	// WebTransport serves browsers on the UDP port of [Edge.ListenQUIC]. If it is nil, browsers are refused in the
	// handshake.
	WebTransport WebTransportServer

	// Logger receives the edge's log messages. Default: nothing is logged.
	Logger *slog.Logger
}

func (o EdgeOptions) withDefaults() EdgeOptions {
	for _, d := range []struct {
		field *int
		value int
	}{
		{&o.MaxConns, 100_000},
		{&o.MaxPending, 4096},
		{&o.MaxPendingPerPrefix, 200},
		{&o.HelloBytes, wire.MaxHelloBytes},
		{&o.SignInBytes, 16 << 10},
		{&o.FrameBytes, wire.MaxFrameBytes},
		{&o.HandshakeRate, 500 * runtime.GOMAXPROCS(0)},
	} {
		if *d.field == 0 {
			*d.field = d.value
		}
	}
	if o.SignInTimeout == 0 {
		o.SignInTimeout = 10 * time.Second
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}
