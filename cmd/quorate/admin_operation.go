package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/wire"
)

// adminOpFlags holds the flags of a command that starts an admin operation (a [cluster.Wish]) and waits for it.
type adminOpFlags struct {
	requestFlags
	JSON bool `name:"json" help:"Print one line of JSON when the operation is done."`
}

const (
	// pollInterval is the delay between progress polls and between retries.
	pollInterval = 250 * time.Millisecond
	// progressRepeatInterval is how often unchanged progress is printed again.
	progressRepeatInterval = 10 * time.Second
)

// perform runs an admin operation to completion, and prints its progress. done is the final message.
func (c *adminOpFlags) perform(ctx context.Context, e *env, wish cluster.Wish, done string) error {
	c.refreshServers(ctx, e, wish)
	return c.finish(ctx, e, wish, done)
}

// performOnNodes is like perform for each of the nodes. It starts the operation on all of them before it waits for any.
// done is a format string that takes the node's name.
func (c *adminOpFlags) performOnNodes(ctx context.Context, e *env, wish cluster.Wish, nodes []wire.NodeID, done string) error {
	c.refreshServers(ctx, e, wish)
	if len(nodes) > 1 {
		// The first pass does not wait, so that the planner has no time to move a replica to another node that is
		// leaving.
		for _, enough := range []func(cluster.Progress) bool{func(cluster.Progress) bool { return true }, func(p cluster.Progress) bool { return p.Begun }} {
			for i := range nodes {
				wish.Node = nodes[i]
				if _, err := c.poll(ctx, e, wish, enough); err != nil {
					return withStartedNodes(err, nodes[:i])
				}
			}
		}
		wish.Again = true
	}
	for _, wish.Node = range nodes {
		if err := c.finish(ctx, e, wish, fmt.Sprintf(done, wish.Node)); err != nil {
			return err
		}
	}
	return nil
}

func withStartedNodes(err error, begun []wire.NodeID) error {
	if len(begun) == 0 {
		return err
	}
	return fmt.Errorf(`%w. The cluster has already begun with %s: correct the command and run it again, or see --help for how to cancel`, err, joined(begun))
}

// finish waits until the operation is done, and prints the result.
func (c *adminOpFlags) finish(ctx context.Context, e *env, wish cluster.Wish, done string) error {
	began := time.Now()
	p, err := c.poll(ctx, e, wish, func(cluster.Progress) bool { return false })
	switch {
	case err != nil:
		return err
	case c.JSON:
		result := map[string]any{"do": wish.Do, "done": true, "cancel": wish.Cancel, "shards": p.Heirs, "seconds": time.Since(began).Round(time.Millisecond).Seconds()}
		if wish.Node != "" {
			result["node"] = wish.Node
		}
		return e.printJSON(result)
	case len(p.Heirs) > 0:
		done += fmt.Sprint(" into ", p.Heirs)
	}
	e.say("%s", done)
	return nil
}

// poll resends the operation until it is done or enough returns true. It fails when no node has responded for the
// duration of --timeout.
func (c *adminOpFlags) poll(ctx context.Context, e *env, wish cluster.Wish, enough func(cluster.Progress) bool) (cluster.Progress, error) {
	progress, accepted := progressReporter{began: time.Now()}, wish.Again
	for answered := time.Now(); ctx.Err() == nil; _ = clock.Sleep(ctx, pollInterval) {
		var p cluster.Progress
		err := c.adminRequest(ctx, e, question{method: http.MethodPost, path: "/v1/cluster/work", body: wish}, &p)
		switch {
		case errors.As(err, new(*refusedError)), errors.As(err, new(*misuseError)):
			return p, err
		case err != nil && time.Since(answered) > c.Timeout:
			return p, lostServers(wish, accepted, err)
		case err != nil:
			progress.report(e, cluster.Progress{Doing: "no node is available: " + userMessage(err)})
		case p.Done || enough(p):
			return p, nil
		default:
			answered, accepted, wish.Again = time.Now(), true, wish.Again || p.Begun
			progress.report(e, p)
		}
	}
	return cluster.Progress{}, errors.New("stopped waiting. The cluster continues what it has started: run the command again to finish, or see --help for how to cancel")
}

// refreshServers updates a saved profile that follows the nodes. For a removal, it also adds the other nodes to this
// command's servers, because the removed node may be the only server that was given.
func (c *adminOpFlags) refreshServers(ctx context.Context, e *env, wish cluster.Wish) {
	p, err := c.profile()
	if err != nil || !p.Follows && wish.Do != cluster.Remove {
		return
	}
	if _, nodes, err := c.statusAndNodes(ctx, e); err == nil && wish.Do == cluster.Remove {
		c.Server = appendMissing(p.Servers, nodes...)
	}
}

// lostServers returns the error for when no server responds. During a removal it does not wrap the cause, whose hint
// would advise restarting the node.
func lostServers(wish cluster.Wish, accepted bool, cause error) error {
	if !accepted || wish.Do != cluster.Remove {
		return cause
	}
	return fmt.Errorf(`node %s exits once it is removed, and no other server confirms the removal: check with "quorate node list --server URL" at another node (%s)`,
		wish.Node, userMessage(cause))
}

// progressReporter prints an operation's progress, with an estimate of the remaining time.
type progressReporter struct {
	began, reported time.Time
	last            string
	maxLeft         float64 // the most remaining work seen so far, in bytes
}

// shardOverheadBytes is the fixed cost of moving a shard, expressed in bytes, for the time estimate.
const shardOverheadBytes = 32 << 20

func (t *progressReporter) report(e *env, p cluster.Progress) {
	status := fmt.Sprint(p.Doing, p.Left)
	if p.Doing == "" || status == t.last && time.Since(t.reported) < progressRepeatInterval {
		return
	}
	t.last, t.reported = status, time.Now()
	if p.Left == 0 {
		e.say("%s", p.Doing)
		return
	}
	left, estimate := float64(p.Bytes)+float64(p.Left)*shardOverheadBytes, ""
	if t.maxLeft = max(t.maxLeft, left); t.maxLeft-left >= shardOverheadBytes {
		estimate = fmt.Sprintf(", about %v", time.Duration(float64(time.Since(t.began))*left/(t.maxLeft-left)+float64(time.Second)).Truncate(time.Second))
	}
	e.say("%s (shards left: %d, %s%s)", p.Doing, p.Left, bytesText(p.Bytes), estimate)
}
