package query

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/internal/tasks"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

const (
	defaultParallel = 8
	// maxRegroups bounds how often the same ids are grouped again. With the backoff it allows this
	// node about ten seconds to learn of a split.
	maxRegroups = 50
)

// Divider groups the ids of conversations or users by their shards.
type Divider interface {
	Divide(app wire.AppID, roots []string) [][]string
}

// Divide implements [Divider]. It anticipates a split that is under way.
func (c Client) Divide(app wire.AppID, roots []string) [][]string {
	table := c.Table()
	index := map[wire.Slot]int{}
	var parts [][]string
	for _, root := range roots {
		r, _ := table.Route(wire.SlotOf(app, root)) // without a slot map, all go into one part
		i, ok := index[r.Part]
		if !ok {
			i = len(parts)
			index[r.Part], parts = i, append(parts, nil)
		}
		parts[i] = append(parts[i], root)
	}
	return parts
}

// Grouping says how [Each] divides its work.
type Grouping struct {
	Shards   Divider
	App      wire.AppID
	Size     int // the most items in a group; 0: any number
	Parallel int // how many groups are worked on at once; 0: eight
}

// Each calls work concurrently for groups of ids, each of one shard, and joins the errors.
//
// Work must send its queries with the context that it is given. They then fail with
// [wire.CodeStaleRoute] if a split has divided the group. When work returns that code, Each groups
// those ids again and repeats it for the new groups. For commands, see [Moved].
func Each[S ~string](ctx context.Context, g Grouping, ids []S, work func(ctx context.Context, group []S) error) error {
	return EachOf(ctx, g, ids, func(id S) string { return string(id) }, work)
}

// EachOf is [Each] for items that each belong to a conversation or user, their root.
func EachOf[T any](ctx context.Context, g Grouping, items []T, root func(T) string, work func(ctx context.Context, group []T) error) error {
	s := scatter[T]{g, root, work}
	groups := s.divide(items)
	parallel := min(len(groups), cmp.Or(g.Parallel, defaultParallel))
	if parallel <= 1 {
		return s.inTurn(ctx, groups, 0)
	}
	ctx = budget.Share(ctx, parallel)
	errs, permits := make([]error, len(groups)), make(chan struct{}, parallel)
	var running sync.WaitGroup
	for i, group := range groups {
		permits <- struct{}{}
		running.Go(func() {
			errs[i] = s.run(ctx, group, 0)
			<-permits
		})
	}
	running.Wait()
	return errors.Join(errs...)
}

// Moved passes on the outcome of a command for a group. If a split has divided the group, the shard
// has refused the whole command, and Moved returns the error on which [Each] regroups.
func Moved(result kernel.Result, err error) (kernel.Result, error) {
	if err == nil && result.Refusal == kernel.Moved {
		err = wire.Errorf(wire.CodeStaleRoute, "", "%s", result.Text)
	}
	return result, err
}

// scatter is one call of [EachOf].
type scatter[T any] struct {
	Grouping

	root func(T) string
	work func(context.Context, []T) error
}

func (s scatter[T]) divide(items []T) (groups [][]T) {
	if len(items) == 1 {
		return [][]T{{items[0]}}
	}
	roots := make([]string, len(items))
	for i, item := range items {
		roots[i] = s.root(item)
	}
	parts, partOf := s.Shards.Divide(s.App, roots), make(map[string]int, len(roots))
	for i, part := range parts {
		for _, root := range part {
			partOf[root] = i
		}
	}
	shards := make([][]T, len(parts))
	for _, item := range items {
		i := partOf[s.root(item)]
		shards[i] = append(shards[i], item)
	}
	for _, shard := range shards {
		groups = slices.AppendSeq(groups, slices.Chunk(shard, cmp.Or(s.Size, math.MaxInt)))
	}
	return groups
}

func (s scatter[T]) inTurn(ctx context.Context, groups [][]T, regroups int) error {
	var errs []error
	for _, group := range groups {
		errs = append(errs, s.run(ctx, group, regroups))
	}
	return errors.Join(errs...)
}

// run works on one group. What a split makes of it runs in turn, so that Parallel holds.
func (s scatter[T]) run(ctx context.Context, group []T, regroups int) error {
	span := wire.SlotRange{First: wire.Slots - 1}
	for _, item := range group {
		slot := wire.SlotOf(s.App, s.root(item))
		span.First, span.Last = min(span.First, slot), max(span.Last, slot)
	}
	err := s.work(context.WithValue(ctx, spanKey{}, span), group)
	if wire.CodeOf(err) != wire.CodeStaleRoute {
		return err
	}
	delay := backoff.Policy{First: time.Millisecond, Max: 250 * time.Millisecond}.Delay(regroups)
	if regroups == maxRegroups || clock.Sleep(ctx, delay) != nil {
		return &wire.Error{Code: wire.CodeUnavailable, Text: "a shard is being split: try again", Err: err}
	}
	return s.inTurn(ctx, s.divide(group), regroups+1)
}

// spanKey is the context key of the slots from a group's lowest to its highest. They travel in the
// context because released interfaces, such as door.Log, stand between [Each] and [One].
type spanKey struct{}

// spanOf returns the slots that must be in one shard for a query to slot.
func spanOf(ctx context.Context, slot wire.Slot) wire.SlotRange {
	if span, ok := ctx.Value(spanKey{}).(wire.SlotRange); ok && span.Contains(slot) {
		return span
	}
	return wire.SlotRange{}
}

// All calls work concurrently with the first slot of every shard. It starts over if shards were split
// or merged meanwhile, since slots would be missed or counted twice. With an error, it still returns
// what each call has returned.
func All[T any](ctx context.Context, c Client, work func(context.Context, wire.Slot) (T, error)) ([]T, error) {
	for {
		table := c.Table()
		shards := table.Shards()
		results, shared := make([]T, len(shards)), budget.Share(ctx, len(shards))
		err := tasks.All(shards, func(i int, s cluster.Shard) (err error) {
			results[i], err = work(shared, s.First)
			return err
		})
		if c.Table().Epoch() == table.Epoch() {
			return results, err
		}
	}
}
