// Package propose submits the commands that a node issues itself, as opposed to
// those of clients: background jobs and admin operations.
//
// Every function waits until the command is applied, and returns a refusal as
// an error.
package propose

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// Timeout bounds one command or peer RPC of a background job.
	Timeout = 5 * time.Second
	// RetryDelay is how long a background job waits after a failure.
	RetryDelay = time.Second
)

// Internal proposes a shard command that belongs to no app. Each job name has
// its own key in the leader's fair queue, so that no job takes more than its
// share.
func Internal(ctx context.Context, router *route.Router, job string, c kernel.Command) (kernel.Result, error) {
	return As(ctx, router, kernel.Header{}, job, c)
}

// As is Internal for a command about the app and actor in h.
func As(ctx context.Context, router *route.Router, h kernel.Header, job string, c kernel.Command) (kernel.Result, error) {
	return submit(ctx, router, h, queue{job, shard.KeyOf("", job)}, c)
}

// Background is Internal for a command that no user waits for. The command joins its shard's next
// Raft entry, and starts a round of its own only after 100 ms or when the entry is full. A job that
// proposes one such command after another may therefore get only ten a second.
func Background(ctx context.Context, router *route.Router, job string, c kernel.Command) (kernel.Result, error) {
	return BackgroundAs(ctx, router, kernel.Header{}, job, c)
}

// BackgroundAs is Background for a command about the app and actor in h.
func BackgroundAs(ctx context.Context, router *route.Router, h kernel.Header, job string, c kernel.Command) (kernel.Result, error) {
	return submit(ctx, router, h, queue{job, shard.BackgroundKey(job)}, c)
}

// queue is a job's share of the leader's fair queue.
type queue struct {
	job string
	key uint64
}

func submit(ctx context.Context, router *route.Router, h kernel.Header, q queue, c kernel.Command) (kernel.Result, error) {
	encoded := kernel.EncodeCommand(nil, h, c)
	if err := state.CheckCommand(encoded); err != nil {
		return kernel.Result{}, wire.Errorf(wire.CodeInvalid, "", "%s: %v", q.job, err)
	}
	result, err := router.Propose(ctx, kernel.CommandSlot(h, c), q.key, encoded)
	if err == nil && result.Refusal != kernel.None {
		err = &kernel.RefusedError{Refusal: result.Refusal, Text: result.Text}
	}
	return result, err
}

// Meta proposes a command to the meta group, and waits until this node has
// applied it too.
func Meta(ctx context.Context, meta *cluster.Meta, c cluster.Command) error {
	result, err := meta.Propose(ctx, c)
	if err = cmp.Or(err, result.Err()); err != nil {
		return err
	}
	return meta.Wait(ctx, result.Index)
}
