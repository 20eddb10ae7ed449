package node

import (
	"context"
	"encoding/hex"
	"time"

	"github.com/quorate/quorate/cluster"
)

// AdmitEdge adds an edge (a node that only serves clients) to the cluster of the storage node n. It returns the edge's
// configuration, in which the caller must still set the paths and listen addresses.
//
// It is for programs whose nodes share a network without certificates, such as a simulator.
func AdmitEdge(ctx context.Context, n *Node, edge BootstrapNode) (Config, error) {
	token, err := n.joins.CreateEdgeToken(ctx, time.Minute, nil)
	if err != nil {
		return Config{}, err
	}
	return n.redeemToken(ctx, &JoinRequest{Secret: token.Secret[:], Node: edge, Store: hex.EncodeToString([]byte(edge.ID)), Level: cluster.FormatLevel})
}
