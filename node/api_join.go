package node

import (
	"context"
	"encoding/hex"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/cluster"
)

// AdmitStorageNode adds a storage node to the cluster of n, as [AdmitEdge] does for an edge node. It also creates the
// new node's data directory, at the path dir in the file system fs.
func AdmitStorageNode(ctx context.Context, n *Node, joiner BootstrapNode, fs vfs.FS, dir string) (Config, error) {
	token, err := n.joins.CreateToken(ctx, time.Minute)
	if err != nil {
		return Config{}, err
	}
	request := &JoinRequest{Secret: token.Secret[:], Node: joiner, Store: hex.EncodeToString([]byte(joiner.ID)), Level: cluster.FormatLevel}
	cfg, err := n.redeemToken(ctx, request)
	if err != nil {
		return Config{}, err
	}
	if err := fs.MkdirAll(dir, 0o700); err != nil {
		return Config{}, err
	}
	cfg.Dir = dir
	return cfg, saveStoreIdentity(fs, cfg, request.Store)
}
