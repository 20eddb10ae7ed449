package node

import (
	"context"
	"encoding/hex"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/cluster"
)

// AdmitStorageNode is [AdmitEdge] for a storage node. It also prepares the new node's directory, dir on fs.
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
