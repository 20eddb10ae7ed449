// Command reconnect measures what a reconnecting session costs the servers, and how a reconnect storm affects the users
// who stay connected. It runs two builds of quorate in turn, with the same data and load, and prints Markdown. It fails
// if a reconnect costs clearly more than in the baseline build. Flags and output call a reconnect a "return".
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

type options struct {
	binary, baseline, out, profile      string
	users, rate, sessions, nice, shards int
	returns                             bool
}

// results are the figures of one build.
type results struct {
	reconnects []reconnectCost
	bare       []reconnectCost // connections without a sign-in
	storms     []stormResult
	// heapGrowth is the growth of all nodes' live heaps for each reconnect, in bytes.
	heapGrowth float64
}

func main() {
	var o options
	flag.StringVar(&o.binary, "binary", "bin/quorate", "the build to measure")
	flag.StringVar(&o.baseline, "baseline", "", "the build to compare it with")
	flag.StringVar(&o.out, "out", "", "a file that also gets the tables")
	flag.StringVar(&o.profile, "profile", "", "a prefix for CPU profiles of the nodes, taken in a round that is not counted")
	flag.IntVar(&o.users, "users", 500, "users, each with a list of 20 chats")
	flag.IntVar(&o.shards, "shards", storageNodes, "shards of the cluster")
	flag.IntVar(&o.rate, "rate", 200, "returns a second")
	flag.IntVar(&o.sessions, "sessions", 3000, "sessions on the edge that is killed; 0: no storm")
	flag.IntVar(&o.nice, "nice", 19, "the niceness of the storm's clients, which stand for other machines")
	flag.BoolVar(&o.returns, "returns", true, "measure the cost of returns")
	crowd := flag.Bool("crowd", false, "run as the storm's clients (internal)")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	var err error
	if *crowd {
		err = runCrowd(ctx)
	} else {
		err = run(ctx, &o)
	}
	if stop(); err != nil {
		fmt.Fprintln(os.Stderr, "reconnect:", err)
		os.Exit(1) //nolint:forbidigo // this is main
	}
}

func run(ctx context.Context, o *options) (err error) {
	if o.users < groupSize || o.users%groupSize != 0 || o.rate < 1 || o.sessions < 0 {
		return fmt.Errorf("-users must be a multiple of %d, -rate at least 1, and -sessions not negative", groupSize)
	}
	var before *results
	if o.baseline != "" {
		if before, err = measure(ctx, o, o.baseline); err != nil {
			return fmt.Errorf("%s: %w", o.baseline, err)
		}
	}
	now, err := measure(ctx, o, o.binary)
	if err != nil {
		return fmt.Errorf("%s: %w", o.binary, err)
	}
	text, regressed := report(o, before, now)
	_, _ = os.Stdout.WriteString(text)
	if o.out != "" {
		err = os.WriteFile(o.out, []byte(text), 0o600)
	}
	return errors.Join(err, regressed)
}

func measure(ctx context.Context, o *options, binary string) (*results, error) {
	progressf("%s: starting a cluster, and creating %d chat lists", binary, o.users)
	c, err := startCluster(ctx, binary, o.shards)
	defer c.stop()
	if err != nil {
		return nil, err
	}
	if err := createChats(ctx, c, o.users); err != nil {
		return nil, fmt.Errorf("create the chats: %w", err)
	}
	r := &results{}
	if o.returns {
		if err := measureReconnects(ctx, c, o, r); err != nil {
			return nil, fmt.Errorf("measure returns: %w", err)
		}
	}
	if o.sessions == 0 {
		return r, nil
	}
	for _, scheme := range []string{"wss", "quic"} {
		s, err := measureStorm(ctx, c, o, scheme)
		if err != nil {
			return nil, fmt.Errorf("measure a storm over %s: %w", scheme, err)
		}
		progressf("%+v", s)
		r.storms = append(r.storms, s)
	}
	return r, nil
}

func progressf(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }
