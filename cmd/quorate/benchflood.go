package main

import (
	"context"
	"time"

	"github.com/quorate/quorate/bench"
)

type benchFloodCmd struct {
	benchFlags
	Users       int           `help:"Number of ordinary users." default:"200"`
	Rate        float64       `help:"Messages per second of all ordinary users together. Keep it below their rate limit." default:"150"`
	Connections int           `help:"Number of connections of the flooding user." default:"3"`
	Warmup      time.Duration `help:"Warm-up time of each phase, which is not measured." default:"2s"`
	Duration    time.Duration `help:"Measurement time of each phase." default:"20s"`
}

// Help returns the extended text for --help.
func (benchFloodCmd) Help() string {
	return `Measures the send latency of ordinary users twice: alone, and while one user sends as fast as the nodes read and ignores every refusal. Prints the ratio of the two 99th percentiles. Unlike the other benchmarks, it leaves the app's rate limits on.`
}

// Run runs the flood benchmark.
func (c *benchFloodCmd) Run(ctx context.Context, e *env) error {
	load := bench.Load{Rate: c.Rate, Limit: 20_000, Warmup: c.Warmup, Duration: c.Duration}
	return c.measure(ctx, e, bench.Flood{Load: load, Users: c.Users, Connections: c.Connections})
}
