package session

import (
	"time"

	"github.com/quorate/quorate/node/internal/sessions/admission"
)

// Options tune sessions. The zero value is ready to use.
type Options struct {
	// HelloTimeout is how long a connection may take to sign in. Default 10s.
	HelloTimeout time.Duration
	// Heartbeat is how often a client must send something. After three silent intervals the session ends. Default 30s.
	Heartbeat time.Duration
	// WriteTimeout is how long one write may wait for a client that does not
	// read; beyond it the session ends with "slow". Default 10s.
	WriteTimeout time.Duration
	// MaxInFlight limits the requests that await a response. Further ones are refused with "limit". Default 64.
	MaxInFlight int
	// MaxQueueBytes bounds the pushes that wait to be written. A push that does not fit is dropped, and the session
	// catches up later. While more than this is unsent, including responses, nothing is read from the client. Default
	// 256 KiB.
	MaxQueueBytes int
	// Renew is the minimum time between two returns of ErrRenew. Serve returns it only after work that grows the
	// goroutine's stack. Default 0: never.
	Renew time.Duration
	// Scheduler is shared by all sessions of a node, which yield to it. Default: the Go scheduler.
	Scheduler *admission.Scheduler
}

// WithDefaults returns the options with zero fields set to their defaults.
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
