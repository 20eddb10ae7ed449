package main

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/bench"
)

type benchFailoverCmd struct {
	tempClusterFlags
	Rate          float64       `help:"Messages per second, sent to the conversations in turn." default:"1000"`
	Connections   int           `help:"Number of sending connections, one user each." default:"48"`
	Conversations int           `help:"Number of conversations." default:"10000"`
	Before        time.Duration `help:"Duration of the load before the kill." default:"3s"`
	After         time.Duration `help:"Duration of the load after the kill." default:"10s"`
	Within        time.Duration `help:"After the kill, every conversation gets one extra send, spread evenly over this time." default:"1s"`
	Body          int           `help:"Message size in bytes." default:"256"`
}

// Help returns the extended text for --help.
func (benchFailoverCmd) Help() string {
	return `Starts a cluster of its own, kills the node that leads the most shards with SIGKILL while messages are being sent, and reads everything back at the end. The longest time without success is the longest that any message waited for its acknowledgement. Exits with 1 if an acknowledged message is lost, a message is duplicated, or a conversation accepts no sends. Messages count as out of order if they were sent without waiting for the previous acknowledgement and swapped places while there was no leader.

Example: quorate bench failover --conversations 10000 --rate 1000 --dir /data`
}

// Run runs the failover benchmark on a temporary cluster.
func (c *benchFailoverCmd) Run(ctx context.Context, e *env) (err error) {
	s := bench.Failover{
		Rate: c.Rate, Connections: min(c.Connections, c.Conversations), Conversations: c.Conversations,
		Before: c.Before, After: c.After, Within: c.Within, BodyBytes: c.Body,
	}
	if err := s.Validate(); err != nil {
		return misused("%v", err)
	}
	if c.Nodes < 3 {
		return misused("a cluster of %d nodes cannot survive a failure: use at least 3", c.Nodes)
	}
	cluster, err := c.start(ctx, e)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, cluster.close()) }()
	target, err := cluster.target(ctx, c.Transport)
	if err != nil {
		return err
	}
	s.Kill = cluster.kill
	return e.measure(ctx, s, target, c.JSON)
}
