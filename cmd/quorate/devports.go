package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"syscall"
	"time"

	"github.com/quorate/quorate/node"
)

// checkPorts says which port is taken, and by whom, before anything is started.
func (d *devCluster) checkPorts(ctx context.Context) error {
	var lc net.ListenConfig
	for _, p := range slices.Concat(d.layout.places, d.layout.edges) {
		for _, address := range []string{p.client, p.peer, p.gossip, p.metrics} {
			l, err := lc.Listen(ctx, "tcp", address)
			if errors.Is(err, syscall.EADDRINUSE) {
				return fmt.Errorf("%s is in use: %s", address, d.whoListens(ctx, p.client))
			}
			if err != nil {
				return fmt.Errorf("try %s: %w", address, err)
			}
			if err := l.Close(); err != nil {
				return fmt.Errorf("try %s: %w", address, err)
			}
		}
	}
	return nil
}

// whoListens says what to do about a node's ports that are taken. What listens for its
// clients tells whether it is a node.
func (d *devCluster) whoListens(ctx context.Context, client string) string {
	port := d.cmd.Port + 1000
	if port+10*d.cmd.Nodes > 65535 {
		port = d.cmd.Port - 1000
	}
	others := fmt.Sprintf("stop it, or choose other ports with --port %d (make run ARGS=\"--port %d\")", port, port)
	there := askWho(ctx, client)
	switch {
	case there.Service == "quorate" && there.Cluster == d.layout.Cluster:
		return fmt.Sprintf("node %s of this cluster was started there by hand: stop it first, with Ctrl-C in its terminal", there.Node)
	case there.Service == "quorate":
		return fmt.Sprintf("node %s of cluster %s runs there: %s", there.Node, there.Cluster, others)
	case there.starts:
		return there.Status + ": " + others
	default:
		return "another program listens there: " + others
	}
}

// listener is what a node says of itself to everybody.
type listener struct {
	Service string `json:"service"`
	Node    string `json:"node"`
	Cluster string `json:"cluster"`
	Status  string `json:"status"` // while it starts

	starts bool
}

// askWho asks what listens at an address. What is no node has no name.
func askWho(ctx context.Context, address string) (l listener) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/", http.NoBody)
	if err != nil {
		return l
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return l
	}
	defer func() { _ = resp.Body.Close() }()
	if json.NewDecoder(http.MaxBytesReader(nil, resp.Body, 1<<12)).Decode(&l) != nil {
		return listener{}
	}
	l.starts = resp.Header.Get(node.HeaderDone) == "no" && l.Status != ""
	return l
}
