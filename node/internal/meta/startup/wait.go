// Package startup records why a starting node is blocked, so that its log, its
// peers and its HTTP clients can all be given the same reason. A [SetupError] marks
// a failure that a restart cannot fix, so that a supervisor does not restart the node.
package startup

import (
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/wire"
)

// LogInterval is how often a blocked node logs what it waits for.
const LogInterval = 5 * time.Second

// marker identifies the error of a blocked node. Nodes of all releases match on it.
const marker = " waits: "

// Wait holds the reason why a node does not continue to start. The zero value has
// none. It is safe for concurrent use.
type Wait struct {
	// OnReport also gets each reported reason. It may be nil.
	OnReport func(reason string)

	reason atomic.Pointer[string]
}

// Set records a reason.
func (w *Wait) Set(reason string) { w.reason.Store(&reason) }

// Clear records that the node is no longer blocked.
func (w *Wait) Clear() { w.reason.Store(nil) }

// Reason returns the reason, and whether the node is blocked.
func (w *Wait) Reason() (string, bool) {
	if reason := w.reason.Load(); reason != nil {
		return *reason, true
	}
	return "", false
}

// Err returns the error with which a blocked node answers its peers, or nil.
func (w *Wait) Err(self wire.NodeID) error {
	reason, blocked := w.Reason()
	if !blocked {
		return nil
	}
	return wire.Errorf(wire.CodeUnavailable, "", "node %s%s%s", self, marker, reason)
}

// IsWaiting reports whether err includes the answer of a blocked peer.
func IsWaiting(err error) bool { return strings.Contains(err.Error(), marker) }

// Report tells the operator why the node is blocked. Every wait for peers that has no timeout must
// call it, or "systemctl start" does not return.
func (w *Wait) Report(logger *slog.Logger, reason string) {
	logger.Warn("this node waits", "reason", reason)
	if w.OnReport != nil {
		w.OnReport(reason)
	}
}
