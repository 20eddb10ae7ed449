package admin

import (
	"context"
	"errors"
	"net/http"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/httpjson"
	"github.com/quorate/quorate/node/internal/membership"
	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/wire"
)

// Planner observes and changes the placement of shards.
type Planner interface {
	// World collects the current state of all nodes and shards.
	World(ctx context.Context) cluster.World
	// Propose carries out the commands in order.
	Propose(ctx context.Context, commands []cluster.Command) error
}

// Operations runs the admin operations that change the cluster, such as draining
// a node or splitting a shard.
type Operations struct {
	meta    *cluster.Meta
	planner Planner
	moving  func(edge wire.NodeID) int
}

// NewOperations returns the handler. moving returns how many clients a draining edge has left.
func NewOperations(meta *cluster.Meta, planner Planner, moving func(edge wire.NodeID) int) *Operations {
	return &Operations{meta: meta, planner: planner, moving: moving}
}

// step takes the next step of an operation, and responds with its progress. The
// client repeats the request until the operation is done.
func (h *Operations) step(rw http.ResponseWriter, r *http.Request) {
	var op cluster.Wish
	if !httpjson.Read(rw, r, &op) {
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), propose.Timeout)
	defer cancel()
	if err := h.meta.Refresh(ctx); err != nil {
		unavailable(rw, err)
		return
	}
	progress, err := h.next(ctx, op)
	if err != nil {
		httpjson.Error(rw, http.StatusConflict, err)
		return
	}
	err = h.planner.Propose(ctx, progress.Commands)
	switch refused, _ := errors.AsType[*cluster.RefusedError](err); {
	case err == nil, refused != nil && refused.Refusal == cluster.RefusedConflict: // the planner got there first
		httpjson.Write(rw, http.StatusOK, progress)
	case refused != nil:
		httpjson.Error(rw, http.StatusConflict, errors.New(refused.Text))
	default:
		unavailable(rw, err)
	}
}

func (h *Operations) next(ctx context.Context, op cluster.Wish) (cluster.Progress, error) {
	if table := h.meta.Table(); table.IsEdge(op.Node) || table.IsEdge(op.To) {
		return op.NextForEdge(table, h.moving(op.Node))
	}
	progress, err := op.Next(h.planner.World(ctx))
	if progress.Done && op.Do == cluster.Remove && !op.Cancel {
		progress.Commands = []cluster.Command{membership.RotateGossipKey()} // the removed node knows the old key
	}
	return progress, err
}
