package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// usage holds the resources that all nodes together have used.
type usage struct {
	CPU                                     float64 // milliseconds
	Queries, Entries, PeerMessages, Resumed float64
}

// plus returns u + times × v.
func (u usage) plus(times float64, v usage) usage {
	return usage{
		u.CPU + times*v.CPU, u.Queries + times*v.Queries, u.Entries + times*v.Entries, u.PeerMessages + times*v.PeerMessages, u.Resumed + times*v.Resumed,
	}
}

// during returns what the nodes use while work runs, and for how long it ran.
func (c *cluster) during(ctx context.Context, work func() error) (usage, time.Duration, error) {
	before, err := c.counts(ctx)
	if err != nil {
		return usage{}, 0, err
	}
	began := time.Now()
	before.CPU = c.cpu()
	err = work()
	cpu, took := c.cpu(), time.Since(began)
	after, failed := c.counts(ctx)
	if after.CPU = cpu; cpu == 0 {
		failed = errors.New("/proc/PID/task/TID/schedstat has no CPU times on this system")
	}
	return after.plus(-1, before), took, errors.Join(err, failed)
}

// cpu returns the milliseconds for which the nodes' threads have run. Unlike /proc/PID/stat it is not rounded to ticks.
func (c *cluster) cpu() (millis float64) {
	for _, p := range c.Nodes {
		if p.cmd == nil {
			continue
		}
		threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", p.cmd.Process.Pid))
		for _, path := range threads {
			text, _ := os.ReadFile(path)
			first, _, _ := strings.Cut(string(text), " ")
			nanos, _ := strconv.ParseFloat(first, 64)
			millis += nanos / float64(time.Millisecond)
		}
	}
	return millis
}

func (c *cluster) counts(ctx context.Context) (u usage, _ error) {
	for _, p := range c.Nodes {
		text, err := get(ctx, http.DefaultClient, p.metricsURL()+"/metrics")
		if err != nil {
			return u, err
		}
		u.Queries += sum(text, "quorate_query_duration_seconds_count")
		u.Entries += sum(text, "quorate_shard_entries_total")
		u.Resumed += sum(text, "quorate_tls_resumed_total")
		u.PeerMessages += sum(text, "quorate_peer_messages_total")
	}
	return u, nil
}

// liveHeap returns the bytes that the nodes' heaps hold after a garbage collection.
func (c *cluster) liveHeap(ctx context.Context) (bytes float64, _ error) {
	for _, p := range c.Nodes {
		var text string
		for range 2 { // the second collection empties each sync.Pool
			var err error
			if text, err = get(ctx, http.DefaultClient, p.metricsURL()+"/debug/pprof/heap?gc=1&debug=1"); err != nil {
				return 0, err
			}
		}
		bytes += sum(text, "# HeapAlloc =")
	}
	return bytes, nil
}

// sum adds up the last field of each line that starts with prefix.
func sum(text, prefix string) (total float64) {
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, prefix) {
			value, _ := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
			total += value
		}
	}
	return total
}

func get(ctx context.Context, web *http.Client, url string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return "", err
	}
	resp, err := web.Do(req)
	if err != nil {
		return "", err
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", url, resp.Status)
	}
	return string(body), err
}
