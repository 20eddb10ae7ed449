package main

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
)

// action is what a fault does to its machines.
type action int

const (
	kill action = iota
	pause
	fill
	cut       // cuts the link between two machines
	cutOneWay // the first machine receives nothing from the second
	isolate   // cuts a node off from all other nodes, but not from clients
)

// kind is a type of fault: an action, and the number of storage nodes and edges that it affects.
type kind struct {
	name           string
	action         action
	storage, edges int
}

// selectKinds returns the kinds that match a pattern and are possible with the given number of edges.
func selectKinds(pattern string, edges int) ([]kind, error) {
	only, err := regexp.Compile(pattern)
	if err != nil {
		return nil, fmt.Errorf("-only: %w", err)
	}
	kinds := slices.DeleteFunc([]kind{
		{"kill-storage", kill, 1, 0},
		{"kill-edge", kill, 0, 1},
		{"kill-all-storage", kill, storageNodes, 0},
		{"pause-storage", pause, 1, 0},
		{"pause-edge", pause, 0, 1},
		{"cut-storage-storage", cut, 2, 0},
		{"cut-storage-one-way", cutOneWay, 2, 0},
		{"cut-edge-storage", cut, 1, 1},
		{"isolate-storage", isolate, 1, 0},
		{"isolate-edge", isolate, 0, 1},
		{"fill-storage", fill, 1, 0},
		{"fill-all-storage", fill, storageNodes, 0},
	}, func(k kind) bool { return k.edges > edges || !only.MatchString(k.name) })
	if len(kinds) == 0 {
		return nil, fmt.Errorf("-only %q matches no fault that is possible with %d edges", pattern, edges)
	}
	return kinds, nil
}

// fault is one occurrence of a kind.
type fault struct {
	kind
	targets, others []*machine
	lasts           time.Duration
	outage          bool   // no progress is possible until it is repaired
	freeBytes       uint64 // disk space that fill leaves free
	scheme          string // transport that the probes use
}

// schedule draws faults from a seed. Every kind occurs once before any occurs again.
type schedule struct {
	rng         *rand.Rand
	kinds, left []kind
	bound       time.Duration
}

func newSchedule(o options) *schedule {
	return &schedule{rng: rand.New(rand.NewPCG(o.seed, 0)), kinds: o.kinds, bound: o.bound}
}

func (s *schedule) next(c *cluster) fault {
	if len(s.left) == 0 {
		s.left = shuffled(s.rng, s.kinds)
	}
	k, storage, edges := s.left[0], shuffled(s.rng, c.storage), shuffled(s.rng, c.edges)
	s.left = s.left[1:]
	f := fault{
		kind:      k,
		targets:   slices.Concat(edges[:k.edges], storage[:k.storage]),
		others:    slices.Concat(edges[k.edges:], storage[k.storage:]),
		lasts:     time.Duration(500+s.rng.IntN(4000)) * time.Millisecond,
		outage:    k.storage == len(storage) || k.storage == 0 && k.edges == len(edges),
		freeBytes: (24 + s.rng.Uint64N(32)) << 20, // above or below half the disk reserve, the point at which deletions also stop
		scheme:    schemes()[s.rng.IntN(2)],
	}
	// Short faults end in the middle of a failover. The others last longer than the bound, so that the repair cannot
	// hide a stuck cluster.
	if s.rng.IntN(3) > 0 {
		f.lasts += s.bound
	}
	return f
}

func shuffled[T any](rng *rand.Rand, all []T) []T {
	all = slices.Clone(all)
	rng.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

func (f fault) String() string {
	var names []string
	for _, m := range f.targets {
		names = append(names, m.name)
	}
	return fmt.Sprintf("%s %s for %.1f s (%s)", f.name, strings.Join(names, ","), f.lasts.Seconds(), f.scheme)
}

// drops maps each machine to the machines whose packets it must drop.
func (f fault) drops() map[*machine][]*machine {
	first, peers := f.targets[0], f.targets[1:]
	if f.action == isolate {
		peers = f.others
	}
	drops := map[*machine][]*machine{first: peers}
	if f.action != cutOneWay {
		for _, m := range peers {
			drops[m] = []*machine{first}
		}
	}
	return drops
}

// inject starts the fault, and returns the function that ends it.
func (f fault) inject(ctx context.Context) (repair func() error, _ error) {
	targets := f.targets
	var do, undo func(*machine) error
	switch f.action {
	case kill:
		do = func(m *machine) error { m.kill(); return nil }
		undo = func(m *machine) error { return m.serve(ctx) }
	case pause:
		do, undo = (*machine).pause, (*machine).resume
	case fill:
		do = func(m *machine) error { return m.fillDisk(f.freeBytes) }
		undo = func(m *machine) error { return m.resizeDisk(diskBytes) }
	case cut, cutOneWay, isolate:
		drops := f.drops()
		targets = slices.Collect(maps.Keys(drops))
		do = func(m *machine) error { return m.dropFrom(ctx, drops[m]...) }
		undo = func(m *machine) error { return m.dropFrom(ctx) }
	}
	return func() error { return each(targets, undo) }, each(targets, do)
}

// each calls do for all machines at once.
func each(machines []*machine, do func(*machine) error) error {
	var all errgroup.Group
	for _, m := range machines {
		all.Go(func() error { return do(m) })
	}
	return all.Wait()
}
