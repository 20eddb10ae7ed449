package main

import (
	"context"

	"github.com/quorate/quorate/bench"
)

type benchFanoutCmd struct {
	benchFlags
	loadFlags
	protocolFlag
	Groups      int     `help:"Number of groups, each with its own members. Messages go to them in turn." default:"1"`
	Members     int     `help:"Members per group." default:"1000"`
	Online      float64 `help:"Fraction of the members who are online. At least one is." default:"0.5"`
	Connections int     `help:"Number of sending connections." default:"8"`
	Body        int     `help:"Message size in bytes." default:"256"`
	Room        bool    `help:"Use live rooms instead of groups. The members are one sender and the viewers."`
	Light       bool    `help:"Receive with bare WebSockets that decode only the message bodies, so that the load generator needs less CPU."`
}

// Help returns the extended text for --help.
func (benchFanoutCmd) Help() string {
	return `A delivery is one message received by one member's session. Its latency counts from the time at which the message was due to be sent. Exits with 1 if a message failed, or was acknowledged but not delivered.

Examples:
  quorate bench fanout --members 1000 --online 0.5 --rate 400 --transport ws
  quorate bench fanout --groups 500 --members 2 --online 1 --in-flight 256
  quorate bench fanout --dialect leanmessage --members 500 --online 1 --in-flight 16`
}

// Run runs the fan-out benchmark.
func (c *benchFanoutCmd) Run(ctx context.Context, e *env) error {
	return c.measure(ctx, e, bench.Fanout{
		Load: c.load(), Dialect: bench.Dialect(c.Dialect), Groups: c.Groups, Members: c.Members, Online: c.Online, Connections: min(c.Connections, c.Groups), BodyBytes: c.Body, Room: c.Room, Light: c.Light,
	})
}
