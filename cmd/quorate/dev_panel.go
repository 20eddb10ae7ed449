package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/wire"
)

// panelStatus is the cluster as it concerns one conversation.
type panelStatus struct {
	Shard wire.ShardID `json:"shard"`
	Nodes []panelNode  `json:"nodes"`
	Error string       `json:"error,omitempty"` // why no node has answered
}

type panelNode struct {
	Name    string `json:"name"`
	Running bool   `json:"running"` // as a child of this process, so it can be killed
	Up      bool   `json:"up"`
	Replica bool   `json:"replica"` // of the conversation's shard
	Leader  bool   `json:"leader"`
	Applied uint64 `json:"applied,omitempty"` // the index in that shard's log
}

// panel returns the back end of the demo's cluster panel. It has no authentication, so only the demo's
// server may serve it: package web keeps other hosts and sites out.
func (d *devCluster) panel() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /nodes", d.servePanelStatus)
	mux.Handle("POST /nodes/{name}/kill", d.nodeAction(killNode))
	mux.Handle("POST /nodes/{name}/restart", d.nodeAction(d.restartNode))
	return mux
}

func (d *devCluster) servePanelStatus(rw http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), callTimeout)
	defer cancel()
	var status node.Status
	var out panelStatus
	if err := d.layout.profile().ask(ctx, question{method: http.MethodGet, path: "/v1/cluster/status"}, &status); err != nil {
		out.Error = plain(err)
	}
	var shard node.ShardStatus
	slot := wire.SlotOf(wire.AppID(d.layout.App.ID), r.FormValue("conversation"))
	if i := slices.IndexFunc(status.Shards, func(s node.ShardStatus) bool { return s.First <= slot && slot <= s.Last }); i >= 0 {
		shard = status.Shards[i]
	}
	out.Shard = shard.ID
	for _, n := range d.members() {
		out.Nodes = append(out.Nodes, n.describe(&status, &shard))
	}
	rw.Header().Set("Content-Type", "application/json")
	rw.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(rw).Encode(out) // the browser has gone
}

func (n *devNode) describe(status *node.Status, shard *node.ShardStatus) panelNode {
	id := wire.NodeID(n.place.name)
	out := panelNode{Name: n.place.name, Running: n.running(), Replica: slices.Contains(shard.Voters, id)}
	out.Up = slices.ContainsFunc(slices.Concat(status.Nodes, status.Edges), func(p node.ProcessStatus) bool { return p.ID == id && p.Up })
	if i := slices.IndexFunc(shard.Replicas, func(r node.ReplicaStatus) bool { return r.Node == id }); i >= 0 {
		out.Leader, out.Applied = shard.Leader == id, shard.Replicas[i].Applied
	}
	return out
}

// nodeAction runs an action on the node that the path names, one at a time and never after stop.
func (d *devCluster) nodeAction(act func(context.Context, *devNode) error) http.HandlerFunc {
	return func(rw http.ResponseWriter, r *http.Request) {
		select {
		case d.control <- struct{}{}:
			defer func() { <-d.control }()
		case <-r.Context().Done():
			return
		}
		nodes := d.members()
		i := slices.IndexFunc(nodes, func(n *devNode) bool { return n.place.name == r.PathValue("name") })
		if i < 0 {
			http.Error(rw, "quorate dev has started no such node", http.StatusNotFound)
		} else if err := act(r.Context(), nodes[i]); err != nil {
			http.Error(rw, err.Error(), http.StatusConflict)
		}
	}
}

func killNode(_ context.Context, n *devNode) error {
	if !n.running() {
		return fmt.Errorf("node %s is down, or was started by hand", n.place.name)
	}
	if err := n.cmd.Process.Kill(); err != nil {
		return fmt.Errorf("kill node %s: %w", n.place.name, err)
	}
	<-n.ended
	return nil
}

// restartNode does nothing if the node runs, because two tabs may ask for it.
func (d *devCluster) restartNode(ctx context.Context, n *devNode) error {
	hc := &http.Client{Timeout: time.Second}
	defer hc.CloseIdleConnections()
	if n.running() || healthy(ctx, hc, n.place.client) {
		return nil
	}
	d.e.say("starting node %s again", n.place.name)
	return d.start([]devPlace{n.place})
}
