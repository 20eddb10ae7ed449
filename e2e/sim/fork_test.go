package sim

import (
	"context"
	"log/slog"
	"strings"
)

// forkWatch makes it a problem when a node takes a replica out of service. No fault makes
// replicas differ, and the cluster would have mended the fork before anybody reads them.
type forkWatch struct {
	slog.Handler

	w *world
}

func (f forkWatch) Handle(ctx context.Context, r slog.Record) error {
	err := f.Handler.Handle(ctx, r)
	if strings.HasPrefix(r.Message, "a replica is out of service") {
		f.w.problem("A12: %s", r.Message)
	}
	return err
}

func (f forkWatch) WithAttrs(attrs []slog.Attr) slog.Handler {
	return forkWatch{f.Handler.WithAttrs(attrs), f.w}
}
