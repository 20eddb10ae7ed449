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

// wishing is the flags of a command that has the cluster change itself, and waits for that.
type wishing struct {
	asking
	JSON bool `name:"json" help:"Print one line of JSON when the operation is done."`
}

const (
	// wishEvery is how often the cluster is asked how far it is.
	wishEvery = 250 * time.Millisecond
	// repeatEvery is how often the same progress is said again.
	repeatEvery = 10 * time.Second
)

// grant asks for something until it is done, and says how far it is.
func (c *wishing) grant(ctx context.Context, e *env, wish cluster.Wish, done string) error {
	c.learnNodes(ctx, e, wish)
	return c.finish(ctx, e, wish, done)
}

// grantEach is grant for each of some nodes. It begins with all of them before it waits for any.
// done is a format for a node's name.
func (c *wishing) grantEach(ctx context.Context, e *env, wish cluster.Wish, nodes []wire.NodeID, done string) error {
	c.learnNodes(ctx, e, wish)
	if len(nodes) > 1 {
		// The first pass does not wait, so that the planner has no time to choose a node that leaves too.
		for _, enough := range []func(cluster.Progress) bool{func(cluster.Progress) bool { return true }, func(p cluster.Progress) bool { return p.Begun }} {
			for i := range nodes {
				wish.Node = nodes[i]
				if _, err := c.repeat(ctx, e, wish, enough); err != nil {
					return afterOthers(err, nodes[:i])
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

func afterOthers(err error, begun []wire.NodeID) error {
	if len(begun) == 0 {
		return err
	}
	return fmt.Errorf(`%w. The cluster has already begun with %s: correct the command and run it again, or see --help for how to cancel`, err, joined(begun))
}

// finish waits until a wish is done, and says so.
func (c *wishing) finish(ctx context.Context, e *env, wish cluster.Wish, done string) error {
	began := time.Now()
	p, err := c.repeat(ctx, e, wish, func(cluster.Progress) bool { return false })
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

// repeat sends a wish until it is done or its progress is enough. It gives up when no node has
// answered for as long as --timeout says.
func (c *wishing) repeat(ctx context.Context, e *env, wish cluster.Wish, enough func(cluster.Progress) bool) (cluster.Progress, error) {
	told, accepted := progressTeller{began: time.Now()}, wish.Again
	for answered := time.Now(); ctx.Err() == nil; _ = clock.Sleep(ctx, wishEvery) {
		var p cluster.Progress
		err := c.operate(ctx, e, question{method: http.MethodPost, path: "/v1/cluster/work", body: wish}, &p)
		switch {
		case errors.As(err, new(*refusedError)), errors.As(err, new(*misuseError)):
			return p, err
		case err != nil && time.Since(answered) > c.Timeout:
			return p, lostServers(wish, accepted, err)
		case err != nil:
			told.tell(e, cluster.Progress{Doing: "no node is available: " + plain(err)})
		case p.Done || enough(p):
			return p, nil
		default:
			answered, accepted, wish.Again = time.Now(), true, wish.Again || p.Begun
			told.tell(e, p)
		}
	}
	return cluster.Progress{}, errors.New("stopped waiting. The cluster continues what it has started: run the command again to finish, or see --help for how to cancel")
}

// learnNodes updates a profile that follows the nodes. A removal may end the only server that
// the command was given, so it also adds the other nodes to this command's servers.
func (c *wishing) learnNodes(ctx context.Context, e *env, wish cluster.Wish) {
	p, err := c.profile()
	if err != nil || !p.Follows && wish.Do != cluster.Remove {
		return
	}
	if _, nodes, err := c.statusAndNodes(ctx, e); err == nil && wish.Do == cluster.Remove {
		c.Server = appendMissing(p.Servers, nodes...)
	}
}

// lostServers explains why no server answers. During a removal it does not wrap the cause,
// whose hint would be to start the node again.
func lostServers(wish cluster.Wish, accepted bool, cause error) error {
	if !accepted || wish.Do != cluster.Remove {
		return cause
	}
	return fmt.Errorf(`node %s exits once it is removed, and no other server confirms the removal: check with "quorate node list --server URL" at another node (%s)`,
		wish.Node, plain(cause))
}

// progressTeller says what is new about a wish.
type progressTeller struct {
	began, said time.Time
	last        string
	most        float64 // work that was left
}

// shardWork is as how many bytes a shard counts beside its own, in an estimate.
const shardWork = 32 << 20

func (t *progressTeller) tell(e *env, p cluster.Progress) {
	news := fmt.Sprint(p.Doing, p.Left)
	if p.Doing == "" || news == t.last && time.Since(t.said) < repeatEvery {
		return
	}
	t.last, t.said = news, time.Now()
	if p.Left == 0 {
		e.say("%s", p.Doing)
		return
	}
	left, estimate := float64(p.Bytes)+float64(p.Left)*shardWork, ""
	if t.most = max(t.most, left); t.most-left >= shardWork {
		estimate = fmt.Sprintf(", about %v", time.Duration(float64(time.Since(t.began))*left/(t.most-left)+float64(time.Second)).Truncate(time.Second))
	}
	e.say("%s (shards left: %d, %s%s)", p.Doing, p.Left, bytesText(p.Bytes), estimate)
}
