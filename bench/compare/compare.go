package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// nodes is how many processes a cluster of either system has.
const nodes = 3

// system is a kind of cluster that can be started.
type system interface {
	start(ctx context.Context, dir string) (running, error)
}

// running is a cluster that is ready for load, with its leaders spread evenly.
type running interface {
	servers() []int                                     // the process ids of its nodes
	load(ctx context.Context, l load) (*process, error) // returns the load generator, not yet started
	stop()
}

// load describes the load, which is the same for both systems.
type load struct {
	connections, conversations, inFlight, body int
	warmup, duration                           time.Duration
}

// stopAll stops processes at the same time.
func stopAll(all []*process) {
	var stopping sync.WaitGroup
	for _, p := range all {
		stopping.Go(p.stop)
	}
	stopping.Wait()
}

// setup is one configuration of a system under test.
type setup struct {
	System        string `json:"system"`
	Sync          string `json:"sync"`
	Groups        int    `json:"groups"` // shards or streams
	informational bool   // not used in the ratios, and measured in fewer rounds
	system        system
}

// String returns the setup's name in tables.
func (s setup) String() string {
	if s.System == quorateName {
		return fmt.Sprintf("%s, %d shards", s.System, s.Groups)
	}
	unit := "streams"
	if s.Groups == 1 {
		unit = "stream"
	}
	return fmt.Sprintf("%s, sync %s, %d %s", s.System, s.Sync, s.Groups, unit)
}

const (
	quorateName = "Quorate"
	natsName    = "NATS"
	syncAlways  = "always"
	syncDefault = "default"
)

// comparison is one run of the comparison with NATS.
type comparison struct {
	quorate, nats, dir, out string
	rounds, records, turns  int
	base                    load
	inFlight                []int
	progress                io.Writer
}

// newComparison returns a comparison and registers its flags. The caller parses them.
func newComparison(flags *flag.FlagSet, progress io.Writer) *comparison {
	c := &comparison{progress: progress, inFlight: []int{64, 512}, base: load{
		connections: 8, conversations: 64, body: 256, warmup: 2 * time.Second,
	}}
	flags.StringVar(&c.quorate, "quorate", "bin/compare/quorate", "the quorate program")
	flags.StringVar(&c.nats, "nats-server", "bin/compare/nats-server", "the nats-server program")
	flags.StringVar(&c.dir, "dir", "data/compare", "where the clusters keep their data, for as long as they run")
	flags.IntVar(&c.rounds, "rounds", 3, "rounds of what the ratios are made of")
	flags.IntVar(&c.records, "records", 1, "rounds of what is measured for the record; 0: none")
	flags.IntVar(&c.turns, "turns", 4, "turns of each system in a round, which share the duration and the warm-up")
	return c
}

func compareNATS(ctx context.Context, args []string, out, progress io.Writer) error {
	flags := flag.NewFlagSet("nats", flag.ContinueOnError)
	c := newComparison(flags, progress)
	flags.StringVar(&c.out, "out", "", "file for all figures, as JSON; empty: none")
	flags.DurationVar(&c.base.duration, "duration", 8*time.Second, "measured")
	flags.DurationVar(&c.base.warmup, "warmup", c.base.warmup, "not measured")
	flags.IntVar(&c.base.connections, "connections", c.base.connections, "connections of the load")
	flags.IntVar(&c.base.conversations, "conversations", c.base.conversations, "conversations, or subjects, that messages go round in")
	flags.IntVar(&c.base.body, "body", c.base.body, "bytes of a message")
	if err := parse(flags, args, progress); err != nil {
		return err
	}
	if err := c.validate(); err != nil {
		return err
	}
	result, err := c.run(ctx)
	if err != nil {
		return err
	}
	return c.publish(result, out)
}

func (c *comparison) validate() error {
	if c.rounds < 1 || c.records < 0 || c.turns < 1 || c.base.duration < time.Second {
		return fmt.Errorf("%w: want a round and a turn at least, and a second", errUsage)
	}
	return nil
}

// publish writes the table and, as the last line, the ratios.
func (c *comparison) publish(r *result, out io.Writer) error {
	if c.out != "" {
		if err := writeJSON(c.out, r); err != nil {
			return err
		}
	}
	if err := r.table(out); err != nil {
		return err
	}
	return r.ratioLine(out)
}

// run measures all setups, round by round.
func (c *comparison) run(ctx context.Context) (*result, error) {
	if err := absolute(&c.quorate, &c.nats, &c.dir); err != nil {
		return nil, err
	}
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find this program: %w", err)
	}
	setups := c.setups(self)
	r := newResult(c, setups)
	r.Commit, r.NATS = commit(ctx), natsVersion(ctx, c.nats)
	for i, round := range plan(setups, c.rounds, c.records) {
		fmt.Fprintf(c.progress, "%s  round %d\n", time.Now().Format(time.TimeOnly), i+1)
		if err := c.measure(ctx, r, round); err != nil {
			return nil, fmt.Errorf("round %d: %w", i+1, err)
		}
	}
	return r, nil
}

// setups returns the configurations to measure. The ratios use the first three.
func (c *comparison) setups(self string) []setup {
	quorate := func(shards int) setup {
		return setup{System: quorateName, Sync: syncAlways, Groups: shards, system: &quorateSystem{exe: c.quorate, shards: shards}}
	}
	nats := func(streams int, always bool) setup {
		s := setup{System: natsName, Sync: syncDefault, Groups: streams, system: &natsSystem{exe: c.nats, self: self, streams: streams, always: always}}
		if always {
			s.Sync = syncAlways
		}
		return s
	}
	all := []setup{quorate(shards), nats(8, true), nats(1, true), quorate(16), nats(8, false), nats(1, false)}
	for i := range all {
		all[i].informational = i >= 3
	}
	return all
}

var errFailedMessages = errors.New("messages failed")
