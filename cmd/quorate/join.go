package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/node/identity"
	"github.com/quorate/quorate/transport"
)

// joinTimeout is how long a machine tries to join while no node answers, or none reaches a majority.
const joinTimeout = 20 * time.Second

// join makes the directory that of a node of the token's cluster.
func (c *serveCmd) join(ctx context.Context, e *env) error {
	token, err := node.ParseToken(c.Join)
	if err != nil {
		return fmt.Errorf("--join: %w", err)
	}
	store, err := c.beginJoin(ctx)
	if err != nil {
		return err
	}
	w, err := c.askToJoin(ctx, e, &token, store)
	if err != nil {
		return fmt.Errorf("join the cluster: %w", err)
	}
	return c.finishJoin(e, &w, store)
}

// warnOfUnusedToken is for a directory that holds a node. That is no error, because the token that the
// node joined with often stays in its environment.
func warnOfUnusedToken(e *env, token, dir string) {
	if token != "" {
		e.say("The join token is not used, because %s holds a node already. If this machine is a copy of another one, empty that directory to join as a new node.", dir)
	}
}

// pendingJoin is the file that keeps the name of a joining node's store. With it the same request
// works again, if the answer is lost.
const pendingJoin = "joining"

// beginJoin makes the directory, and returns the name of its store.
func (c *serveCmd) beginJoin(ctx context.Context) (_ string, err error) {
	if err := cmp.Or(makeNodeDir(c.Dir), c.check(ctx)); err != nil {
		return "", err
	}
	pending := filepath.Join(c.Dir, pendingJoin)
	if !exists(pending) {
		err = writeSecret(pending, []byte(identity.New("", "", 0).Store))
	}
	store, unread := os.ReadFile(pending)
	return string(store), errors.Join(err, unread)
}

func (c *serveCmd) finishJoin(e *env, w *node.Welcome, store string) error {
	for _, name := range clearCredentials(&w.Config) {
		e.say("%s is not stored: set it at each start, under systemd in /etc/quorate/environment.", name)
	}
	if err := c.writeNodeDir(w, store); err != nil {
		return err
	}
	if c.public.domain == "" { // "quorate up" says how the node runs
		e.say("This is node %s of cluster %s. From now on, start it with: quorate serve --dir %s", w.Config.Node, w.Config.Cluster, quoted(c.Dir))
	}
	return os.Remove(filepath.Join(c.Dir, pendingJoin))
}

func (c *serveCmd) writeNodeDir(w *node.Welcome, store string) error {
	if w.Config.Role == node.RoleEdge {
		return c.writeFiles(c.Dir, w.Config, map[string][]byte{caCertificate: w.Edge.CA, nodeCertificate: w.Edge.Node, clientCertificate: w.Edge.Client})
	}
	if c.Role == node.RoleEdge { // an older node has ignored the role
		return fmt.Errorf("remove node %s again: %w", w.Config.Node, cluster.ErrOldNodes)
	}
	authority, err := transport.ParseKeyPair(w.Authority)
	if err != nil {
		return fmt.Errorf("read the cluster's CA: %w", err)
	}
	w.Config.Dir = c.Dir
	w.Config.Proxy.Listen = "" // an address of the node that answered
	if !c.DiskLost {           // else the node names it, once it knows that no other process is this node
		err = node.NameStore(w.Config, store)
	}
	if err != nil {
		return err
	}
	return c.settle(c.Dir, w.Config, authority)
}

// askToJoin asks the token's nodes in turn.
func (c *serveCmd) askToJoin(ctx context.Context, e *env, token *node.Token, store string) (node.Welcome, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	var answered error // the last "not now" of a node
	for try := 0; ; try++ {
		w, err := c.askPeer(ctx, token.Peers[try%len(token.Peers)], token, store)
		if err == nil || w.Refused || errors.Is(err, transport.ErrIdentity) || errors.As(err, new(*misuseError)) {
			return w, err
		}
		if w.Error != "" {
			answered = err
		}
		switch ended := clock.Sleep(ctx, time.Second); {
		case errors.Is(ctx.Err(), context.Canceled):
			return w, ctx.Err()
		case ended != nil: // the cause is not wrapped: the hints for it are for clients
			return w, cmp.Or(answered, fmt.Errorf(silentPeers, strings.Join(token.Peers, ", "), plain(err)))
		case try < len(token.Peers):
			e.say("not joined yet, retrying for %v: %s", joinTimeout, plain(err))
		}
	}
}

const silentPeers = `the nodes in the join token (%s) do not respond: %s. If they are gone, create a new token with "quorate cluster join-token". Otherwise check that a quorum of the cluster is running and that this machine can reach it`

// askPeer asks one of them.
func (c *serveCmd) askPeer(ctx context.Context, peer string, token *node.Token, store string) (w node.Welcome, _ error) {
	answer, err := transport.AskToJoin(ctx, peer, token.Authority, func(local string) ([]byte, error) {
		return c.request(token, store, local)
	})
	if err != nil {
		return w, err
	}
	return parseWelcome(peer, answer)
}

func parseWelcome(peer string, answer []byte) (w node.Welcome, _ error) {
	if len(answer) == 0 {
		return w, fmt.Errorf("the node at %s closed the connection without a response", peer)
	}
	if err := json.Unmarshal(answer, &w); err != nil {
		return w, fmt.Errorf("decode the response of the node at %s: %w", peer, err)
	}
	if w.Error != "" {
		return w, errors.New(w.Error)
	}
	return w, nil
}

// chooseHost puts a node without flags at the address from which it reaches the cluster.
func (c *serveCmd) chooseHost(local string) error {
	if c.Host == "" && c.Port == 0 {
		c.Host = local
	}
	if c.loopback() && !net.ParseIP(local).IsLoopback() {
		return misused("the cluster's nodes could not reach this node on loopback: add --host %s", local)
	}
	return nil
}

// request says who this node is.
func (c *serveCmd) request(token *node.Token, store, local string) ([]byte, error) {
	if err := c.chooseHost(local); err != nil {
		return nil, err
	}
	return json.Marshal(node.JoinRequest{Secret: token.Secret[:], Node: c.reached(), Store: store, Level: cluster.FormatLevel, Lost: c.DiskLost, Role: c.Role})
}
