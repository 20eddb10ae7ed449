package node

import (
	"context"
	"errors"
	"time"
)

// leadersTimeout bounds how long a node waits for leaders before it serves clients. A cluster without a quorum must
// still be able to report that state.
const leadersTimeout = 5 * time.Second

// awaitLeaders waits until this node's table is current, and its replicas all know a leader. Raft does not store the
// commit index, so after a restart the table can lack changes that this node had already applied, such as the
// revocation of a key.
func (n *Node) awaitLeaders(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, leadersTimeout)
	defer cancel()
	refreshed := make(chan error, 1)
	go func() { refreshed <- n.meta.Refresh(ctx) }()
	select {
	case err := <-n.parts.failed:
		cancel()
		<-refreshed //nolint:errcheck // it was cancelled
		return err
	case err := <-refreshed:
		if err != nil && !errors.Is(err, context.Canceled) {
			n.env.Logger.Warn("node starts without the meta group's leader, so its apps and settings may be outdated", "error", err)
		}
	}
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for !n.shards.HaveLeaders() {
		select {
		case <-ticker.C:
		case err := <-n.parts.failed:
			return err
		case <-ctx.Done():
			return nil
		}
	}
	return nil
}
