package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/transport"
)

// seedRequestTTL is how long a request shows that its sender has no cluster.
const seedRequestTTL = time.Minute

// founder decides whether the first seed, whose directory is empty, may found a cluster. It may only
// when every other seed has asked it to join, which no node with data does. Silence proves nothing, so
// a first seed that has lost its disk never founds a second cluster, even if the others are down.
type founder struct {
	seeds []string
	close func() // frees the peer port; it may be called again

	mu    sync.Mutex
	asked map[string]time.Time
}

func listenAsFounder(ctx context.Context, address string, seeds []string, secret *transport.JoinSecret) (*founder, error) {
	l, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("listen for the other seeds: %w", err)
	}
	ctx, cancel := context.WithCancel(ctx)
	var serving sync.WaitGroup
	f := &founder{seeds: seeds, asked: map[string]time.Time{}, close: func() { cancel(); serving.Wait() }}
	serving.Go(func() { _ = secret.Serve(ctx, l, f.handle) }) // if it fails, the others report the closed port
	return f, nil
}

func (f *founder) handle(_ context.Context, _ string, request []byte) []byte {
	var r seedRequest
	if json.Unmarshal(request, &r) == nil && !r.Lost && r.FirstSeed == f.seeds[0] && slices.Contains(f.seeds, r.Node.Peer) {
		f.mu.Lock()
		f.asked[r.Node.Peer] = time.Now()
		f.mu.Unlock()
	}
	response, _ := json.Marshal(node.Welcome{Error: f.seeds[0] + " has no cluster yet"}) // every field can be encoded
	return response
}

// obstacle says why no cluster may be founded now, or returns "".
func (f *founder) obstacle() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	missing := slices.DeleteFunc(slices.Clone(f.seeds[1:]), func(seed string) bool { return time.Since(f.asked[seed]) < seedRequestTTL })
	if len(missing) == 0 {
		return ""
	}
	return "this node founds a new cluster only when these run without data, with the same seeds and secret, and with that name as --host: " + strings.Join(missing, ", ")
}

// foundCluster makes the directory that of a new cluster's first node.
func (c *serveCmd) foundCluster(ctx context.Context, e *env, given *node.Config) error {
	if err := os.Remove(filepath.Join(c.Dir, pendingJoin)); err != nil {
		return err
	}
	e.say("All seeds are empty, so this node founds a new cluster.")
	if len(given.Bootstrap.Apps) == 0 {
		e.say("The operator app's keys are in %s.", filepath.Join(c.Dir, "profile.json"))
		first := clusterInitCmd{Dir: c.Dir, whereabouts: c.whereabouts, PlainClients: given.TLS.PlainClients}
		return first.Run(ctx, &env{stdout: io.Discard, stderr: io.Discard})
	}
	ca, err := transport.NewCA(initPrefix+strings.ToLower(rand.Text()[:10]), clock.System)
	if err != nil {
		return err
	}
	return c.settle(c.Dir, node.Config{
		Cluster: ca.Cluster(), Node: c.Name, Gossip: node.NewGossip(), Storage: node.DefaultStorage(),
		Bootstrap: node.Bootstrap{Nodes: []node.BootstrapNode{c.reached()}},
	}, ca.Pair())
}
