package node

import (
	"context"
	"encoding/hex"
	"time"

	"github.com/quorate/quorate/cluster"
)

// AdmitEdge adds an edge to the cluster of a storage node, and returns its configuration without paths and
// listen addresses. It is for programs whose nodes share a network without certificates, such as a simulator.
func AdmitEdge(ctx context.Context, n *Node, edge BootstrapNode) (Config, error) {
	token, err := n.joins.CreateEdgeToken(ctx, time.Minute, nil)
	if err != nil {
		return Config{}, err
	}
	return n.redeemToken(ctx, &JoinRequest{Secret: token.Secret[:], Node: edge, Store: hex.EncodeToString([]byte(edge.ID)), Level: cluster.FormatLevel})
}
