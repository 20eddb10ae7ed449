package session

import (
	"time"

	"github.com/quorate/quorate/node/internal/sessions/admission"
)

// Options tune sessions. The zero value is ready to use.
type Options struct {
	// HelloTimeout is how long a connection may take to sign in. Default 10s.
	HelloTimeout time.Duration
	// Heartbeat is how often a client must send something; after three of them
	// without a byte the session ends. Default 30s.
	Heartbeat time.Duration
	// WriteTimeout is how long one write may wait for a client that does not
	// read; beyond it the session ends with "slow". Default 10s.
	WriteTimeout time.Duration
	// MaxInFlight is how many requests may be without an answer. One more is
	// refused with "limit". Default 64.
	MaxInFlight int
	// MaxQueueBytes bounds the pushes that wait to be written. One that does
	// not fit is dropped, and the client is told that it is behind. Default
	// 256 KiB. While more than that is unsent, answers included, nothing more is
	// read from the client.
	MaxQueueBytes int
	// Renew is how long, at least, Serve goes on in one goroutine after work that
	// makes its stack grow; then it returns ErrRenew. Default 0: for ever.
	Renew time.Duration
	// Scheduler is what all sessions of a node yield to. Default: Go's own.
	Scheduler *admission.Scheduler
}

// WithDefaults fills what is zero.
func (o Options) WithDefaults() Options {
	if o.HelloTimeout == 0 {
		o.HelloTimeout = 10 * time.Second
	}
	if o.Heartbeat == 0 {
		o.Heartbeat = 30 * time.Second
	}
	if o.WriteTimeout == 0 {
		o.WriteTimeout = 10 * time.Second
	}
	if o.MaxInFlight == 0 {
		o.MaxInFlight = 64
	}
	if o.MaxQueueBytes == 0 {
		o.MaxQueueBytes = 256 << 10
	}
	return o
}
