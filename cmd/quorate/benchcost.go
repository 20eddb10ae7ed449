package main

import (
	"context"
	"errors"

	"github.com/quorate/quorate/bench"
)

type benchCostCmd struct {
	tempClusterFlags
	loadFlags
	Rounds      int   `help:"Rounds in the small and the large setup, which alternate." default:"5"`
	Connections int   `help:"Number of sending connections." default:"8"`
	Groups      int   `help:"Number of groups of each size." default:"8"`
	Members     []int `help:"Members of a small and of a large group. 0,0 skips this comparison." default:"2,10000"`
	Stored      []int `help:"Stored conversations in the small and in the large cluster. 0,0 skips this comparison." default:"1000,100000"`
	Body        int   `help:"Message size in bytes." default:"256"`
}

// Help returns the extended text for --help.
func (benchCostCmd) Help() string {
	return `Starts two clusters of its own side by side, one with few conversations and one with many. Group sizes are compared within one cluster. --warmup and --duration apply to each round. Exits with 1 if the large setup costs 20 % more or less than the small one.

Example: quorate bench cost --rate 2000 --warmup 1s --duration 3s --dir /data`
}

// Run runs the send cost benchmark on two temporary clusters.
func (c *benchCostCmd) Run(ctx context.Context, e *env) (err error) {
	if len(c.Members) != 2 || len(c.Stored) != 2 {
		return misused("--members and --stored need two numbers each, a small and a large one")
	}
	s := bench.SendCost{
		Load: c.load(), Rounds: c.Rounds, Connections: c.Connections, BodyBytes: c.Body, Groups: c.Groups,
		Members: [2]int(c.Members), Stored: [2]int(c.Stored),
	}
	if err := s.Validate(); err != nil {
		return misused("%v", err)
	}
	var targets []bench.Target
	for range 2 {
		cluster, setupErr := c.start(ctx, e)
		if setupErr != nil {
			return setupErr
		}
		defer func() { err = errors.Join(err, cluster.close()) }()
		t, setupErr := cluster.target(ctx, c.Transport)
		if setupErr != nil {
			return setupErr
		}
		t.Progress = e.say
		targets = append(targets, t)
		if c.Port != 0 {
			c.Port += 10 * c.Nodes // the second cluster uses the next port range
		}
	}
	s.Large = targets[1]
	return e.measure(ctx, s, targets[0], c.JSON)
}
