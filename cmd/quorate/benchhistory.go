package main

import (
	"context"

	"github.com/quorate/quorate/bench"
)

type benchHistoryCmd struct {
	benchFlags
	loadFlags
	Set           string `help:"A name for the data set, so that a later run with the same flags reuses it and only reads." placeholder:"NAME"`
	Connections   int    `help:"Number of reading connections." default:"8"`
	Conversations int    `help:"Number of conversations to read from." default:"200"`
	Messages      int    `help:"Messages per conversation." default:"500"`
	Page          int    `help:"Messages per page." default:"50"`
	Body          int    `help:"Message size in bytes." default:"256"`
	Strong        bool   `help:"Use linearizable reads, which go through the leader."`
}

// Help returns the extended text for --help.
func (benchHistoryCmd) Help() string {
	return `Writes conversations, then reads their pages by sequence number and by time: cold (each page once, in random order) and warm (64 pages repeatedly). Without --set, the cold data has just been written and is partly in the nodes' memory. For empty caches, use --set, restart the nodes, and run it again.

Examples:
  quorate bench history --conversations 1000 --in-flight 16
  quorate bench history --set big --conversations 5000 --messages 1000 --rate 500`
}

// Run runs the history benchmark.
func (c *benchHistoryCmd) Run(ctx context.Context, e *env) error {
	return c.measure(ctx, e, bench.History{
		Load: c.load(), Set: c.Set, Connections: min(c.Connections, c.Conversations), Conversations: c.Conversations, Messages: c.Messages,
		PageMessages: c.Page, BodyBytes: c.Body, Strong: c.Strong,
	})
}
