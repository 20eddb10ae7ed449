package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"
)

// plan returns the setup indexes for each round. The rounds for the ratios come first, followed by those for the
// informational setups. Every other round reverses the order of its setups.
func plan(setups []setup, rounds, records int) [][]int {
	var all [][]int
	for round := range rounds + records {
		var these []int
		for i, s := range setups {
			if s.informational == (round >= rounds) {
				these = append(these, i)
			}
		}
		if round%2 == 1 {
			slices.Reverse(these)
		}
		all = append(all, these)
	}
	return all
}

// measure starts a cluster of each setup of a round, and puts each load on them.
func (c *comparison) measure(ctx context.Context, r *result, round []int) (err error) {
	dir, err := scratch(c.dir, "round-")
	if err != nil {
		return err
	}
	defer func() {
		err = cleanUpScratch(ctx, dir, err)
		syscall.Sync() // unwritten data must not slow the next round
	}()
	synced, err := probeDisk(dir)
	if err != nil {
		return err
	}
	var clusters []running
	for _, which := range round {
		cluster, err := startIn(ctx, r.setups[which], filepath.Join(dir, strconv.Itoa(which)))
		if err != nil {
			return fmt.Errorf("start %v: %w", r.setups[which], err)
		}
		defer cluster.stop()
		clusters = append(clusters, cluster)
	}
	for _, n := range c.inFlight {
		samples, err := c.measureInTurns(ctx, clusters, n)
		if err != nil {
			return fmt.Errorf("%d in flight: %w", n, err)
		}
		for i, which := range round {
			s := meanOf(samples[i])
			s.SyncMS = synced
			r.add(which, n, s)
			fmt.Fprintf(c.progress, "          %d in flight, %v: %v\n", n, r.setups[which], s)
		}
	}
	return ctx.Err()
}

func startIn(ctx context.Context, s setup, dir string) (running, error) {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make a directory: %w", err)
	}
	return s.system.start(ctx, dir)
}

// measureInTurns loads the clusters one at a time in repeated short turns, and returns the samples of each. The speed
// of a shared machine can vary by a third for many seconds, and short turns expose all systems to the same conditions.
func (c *comparison) measureInTurns(ctx context.Context, clusters []running, inFlight int) ([][]*sample, error) {
	l := c.base
	l.inFlight, l.warmup, l.duration = inFlight, l.warmup/time.Duration(c.turns), l.duration/time.Duration(c.turns)
	samples := make([][]*sample, len(clusters))
	for range c.turns {
		for i, cluster := range clusters {
			s, err := observe(ctx, cluster, l)
			if err != nil {
				return nil, err
			}
			samples[i] = append(samples[i], s)
			if err := awaitIdle(ctx, cluster.servers(), 100*time.Millisecond, 10*time.Second); err != nil {
				return nil, err
			}
		}
	}
	return samples, nil
}

// awaitIdle waits for a cluster's flushes and compactions, which must not slow the next measurement. It returns after
// an interval in which the servers used at most a fifth of a core, or after the timeout.
func awaitIdle(ctx context.Context, servers []int, interval, timeout time.Duration) error {
	var before time.Duration
	for range timeout / interval {
		used, err := cpuOf(servers)
		if err != nil {
			return err
		}
		if used-before <= interval/5 {
			break
		}
		before = used
		if err := wait(ctx, interval); err != nil {
			return err
		}
	}
	syscall.Sync()
	return nil
}

// meanOf averages turns, or rounds, of equal length. Unlike a median, it gives a slow turn its full weight.
func meanOf(turns []*sample) *sample {
	var m sample
	for _, s := range turns {
		m.Messages += s.Messages
		m.Seconds += s.Seconds
	}
	for _, s := range turns {
		ofTime, ofMessages := 1/float64(len(turns)), float64(s.Messages)/float64(m.Messages)
		m.Completed += s.Completed * ofTime
		m.Others += s.Others * ofTime
		m.ServerCPU += s.ServerCPU * ofMessages
		m.ClientCPU += s.ClientCPU * ofMessages
		m.Latency.P50 += s.Latency.P50 * ofMessages
		m.Latency.P99 += s.Latency.P99 * ofMessages
		m.Latency.P999 += s.Latency.P999 * ofMessages
		m.Latency.Max = max(m.Latency.Max, s.Latency.Max)
	}
	return &m
}
