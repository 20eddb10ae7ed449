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

// plan returns which setups each round has: first those that make the ratios, in
// an order that turns around each time, then those for the record.
func plan(setups []setup, rounds, records int) [][]int {
	var all [][]int
	for round := range rounds + records {
		var these []int
		for i, s := range setups {
			if s.record == (round >= rounds) {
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
		err = leave(ctx, dir, err)
		syscall.Sync() // what is left must not burden the next one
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
		samples, err := c.inTurn(ctx, clusters, n)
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

// inTurn loads one cluster after the other, again and again, and returns the samples of each. A
// machine that others share is faster or slower by a third for many seconds: in short turns all
// systems meet the same machine.
func (c *comparison) inTurn(ctx context.Context, clusters []running, inFlight int) ([][]*sample, error) {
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
			if err := awaitRest(ctx, cluster.servers(), 100*time.Millisecond, 10*time.Second); err != nil {
				return nil, err
			}
		}
	}
	return samples, nil
}

// awaitRest waits for a cluster's flushes and compactions, which must not burden the next one.
// It returns after a moment in which the servers used at most a fifth of a core, or after the longest wait.
func awaitRest(ctx context.Context, servers []int, moment, longest time.Duration) error {
	var before time.Duration
	for range longest / moment {
		used, err := cpuOf(servers)
		if err != nil {
			return err
		}
		if used-before <= moment/5 {
			break
		}
		before = used
		if err := wait(ctx, moment); err != nil {
			return err
		}
	}
	syscall.Sync()
	return nil
}

// meanOf joins turns, or rounds, of one length. It is no median: a slow turn counts in full.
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
