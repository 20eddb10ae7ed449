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
	if err := cmp.Or(makeNodeDir(c.Dir), c.check(ctx)); err != nil {
		return err
	}
	// The name of the store is kept first: with it the same token works again, if the answer is lost.
	pending := filepath.Join(c.Dir, "joining")
	if !exists(pending) {
		err = writeSecret(pending, []byte(identity.New("", "", 0).Store))
	}
	store, unread := os.ReadFile(pending)
	if err = errors.Join(err, unread); err != nil {
		return err
	}
	w, err := c.askToJoin(ctx, e, &token, string(store))
	if err != nil {
		return fmt.Errorf("join the cluster: %w", err)
	}
	authority, err := transport.ParseKeyPair(w.Authority)
	if err != nil {
		return fmt.Errorf("read the cluster's authority: %w", err)
	}
	w.Config.Dir = c.Dir
	if !c.DiskLost { // else the node names it, once it knows that no other process is this node
		err = node.NameStore(w.Config, string(store))
	}
	if err != nil {
		return err
	}
	if err := c.settle(c.Dir, w.Config, authority); err != nil {
		return err
	}
	e.say("This is node %s of cluster %s. From now on it starts with: quorate serve --dir %s", w.Config.Node, w.Config.Cluster, quoted(c.Dir))
	return os.Remove(pending)
}

// askToJoin asks the token's nodes in turn.
func (c *serveCmd) askToJoin(ctx context.Context, e *env, token *node.Token, store string) (node.Welcome, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	for try := 0; ; try++ {
		var w node.Welcome
		answer, err := transport.AskToJoin(ctx, token.Peers[try%len(token.Peers)], token.Authority, func(local string) ([]byte, error) {
			return c.request(token, store, local)
		})
		if err == nil {
			err = json.Unmarshal(answer, &w)
		}
		if w.Error != "" {
			err = errors.New(w.Error)
		}
		if err == nil || w.Refused || errors.Is(err, transport.ErrIdentity) || errors.As(err, new(*misuseError)) || clock.Sleep(ctx, time.Second) != nil {
			return w, err
		}
		if try < len(token.Peers) {
			e.say("not joined yet, trying for %v: %s", joinTimeout, plain(err))
		}
	}
}

// request says who this node is. Without flags it is at the address from which it reaches the cluster.
func (c *serveCmd) request(token *node.Token, store, local string) ([]byte, error) {
	if c.Host == "" && c.Port == 0 {
		c.Host = local
	}
	if c.loopback() && !net.ParseIP(local).IsLoopback() {
		return nil, misused("the cluster's nodes would not reach this one on loopback: add --host %s", local)
	}
	return json.Marshal(node.JoinRequest{Secret: token.Secret[:], Node: c.reached(), Store: store, Level: cluster.FormatLevel, Lost: c.DiskLost})
}
