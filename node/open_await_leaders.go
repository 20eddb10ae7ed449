package node

import (
	"context"
	"errors"
	"time"
)

// leadersTimeout bounds how long a starting node waits for Raft leaders. It then serves clients anyway, so that a
// cluster without a quorum can still report its problem.
const leadersTimeout = 5 * time.Second

// awaitLeaders waits until this node's copy of the cluster's metadata is current, and each of the node's replicas has a
// leader.
//
// The metadata needs the wait because Raft does not store the commit index. A restarted node does not apply its log
// again until a leader reports that index. Until then, the metadata can lack changes that this node had already
// applied, such as the revocation of a key.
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
