package cluster

import (
	"errors"
	"fmt"
	"log/slog"
	"time"
)

// Options tune a [Meta], this node's replica of the cluster's metadata. The zero value is ready to use.
type Options struct {
	// Generation is the generation of the node's data directory, which rises each time the node loses its disk; see
	// [Store]. Default 1.
	Generation uint32

	// MaxPending is how many proposals, and how many calls of Refresh, can wait at once on this node. Further calls
	// fail immediately with ErrOverloaded. Default 256.
	MaxPending int

	// SnapshotDelay is the delay between a change and the snapshot that includes it. Changes within the delay share one
	// snapshot. The snapshot lets a restarted node load the metadata before it finds a leader. Default 1s.
	SnapshotDelay time.Duration

	// TrailingLogs is how many entries raft keeps after a snapshot, for followers that were offline. Default 10240,
	// minimum 64. The minimum exists because raft resends the same snapshot forever to a follower that has more than
	// TrailingLogs uncommitted entries.
	TrailingLogs uint64

	// Fatal is called when this replica cannot decode a committed entry. It must end the process; if it returns, the
	// replica panics. Default: panic.
	Fatal func(error)

	// Logger receives the group's log messages. Default: nothing is logged.
	Logger *slog.Logger
}

const minTrailingLogs = 64

func (o Options) withDefaults() Options {
	if o.MaxPending == 0 {
		o.MaxPending = 256
	}
	if o.SnapshotDelay == 0 {
		o.SnapshotDelay = time.Second
	}
	if o.TrailingLogs == 0 {
		o.TrailingLogs = 10_240
	}
	if o.Fatal == nil {
		o.Fatal = func(err error) { panic(err) }
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

// validate reports every field that is out of range, not only the first.
func (o Options) validate() error {
	var errs []error
	if o.MaxPending < 0 {
		errs = append(errs, fmt.Errorf("MaxPending is %d, expected more than 0", o.MaxPending))
	}
	if o.SnapshotDelay < 0 {
		errs = append(errs, fmt.Errorf("SnapshotDelay is %s, expected more than 0", o.SnapshotDelay))
	}
	if o.TrailingLogs < minTrailingLogs {
		errs = append(errs, fmt.Errorf("TrailingLogs is %d, expected at least %d", o.TrailingLogs, minTrailingLogs))
	}
	return errors.Join(errs...)
}
