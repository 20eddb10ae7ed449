package leanmessage

import (
	"log/slog"
	"time"

	"github.com/quorate/quorate/node/internal/sessions/admission"
)

// Options tune a Door. The zero value is ready to use.
type Options struct {
	// Logins records the devices of sessions. Default: none are recorded.
	Logins Logins
	// SignIns bounds the sessions that are being opened. Default: there is no bound.
	SignIns *admission.SignIns
	// Admission delays and refuses commands while the node is overloaded. Default: all are admitted.
	Admission *admission.Controller
	// LoginTimeout is how long a socket may be without a session and without a
	// login before it is closed. Default 60s.
	LoginTimeout time.Duration
	// Silence is how long nothing may come from a client, pings included: they
	// send one every three minutes. Default 6m.
	Silence time.Duration
	// WriteTimeout is how long one write may wait for a client that does not
	// read. Default 30s.
	WriteTimeout time.Duration
	// RequestTimeout bounds one command. Default 10s, which is when the least
	// patient clients give up.
	RequestTimeout time.Duration
	// TokenLife is how long a session's token is good. Default 24h.
	TokenLife time.Duration
	// MaxInFlight is how many commands of a socket may be without a reply; while
	// there are so many, nothing more is read. Default 64.
	MaxInFlight int
	// MaxQueueBytes bounds the pushes of a socket that wait to be written, and
	// those of a session that wait for a reply. Default 256 KiB.
	MaxQueueBytes int
	// MaxSessions is how many sessions one socket may have. Default 256.
	MaxSessions int
	// RouteLife is how long clients keep what Discover told. Default 1h.
	RouteLife time.Duration
	// Logger takes the door's log. Default: nothing is logged.
	Logger *slog.Logger
}

func (o Options) withDefaults() Options {
	for _, d := range []struct {
		field *time.Duration
		value time.Duration
	}{
		{&o.LoginTimeout, time.Minute},
		{&o.Silence, 6 * time.Minute},
		{&o.WriteTimeout, 30 * time.Second},
		{&o.RequestTimeout, 10 * time.Second},
		{&o.TokenLife, 24 * time.Hour},
		{&o.RouteLife, time.Hour},
	} {
		if *d.field == 0 {
			*d.field = d.value
		}
	}
	if o.MaxInFlight == 0 {
		o.MaxInFlight = 64
	}
	if o.MaxQueueBytes == 0 {
		o.MaxQueueBytes = 256 << 10
	}
	if o.MaxSessions == 0 {
		o.MaxSessions = 256
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}
