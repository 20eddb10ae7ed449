package load

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// Crew is the clients of a run.
type Crew struct {
	world   World
	opts    Options
	rec     *history.Recorder
	board   *board
	devices []*device
	keepers []*keeper
	viewers []*roomViewer
	clerks  []*clerk
	phones  *phoneLine
	sharer  *sharer
	timed   *timedUser
	owners  []*owner
	circle  *circle
	stream  *streamer
	done    atomic.Int64 // operations

	community *community
	announcer *announcer
	assistant *assistant
}

// Run lets the clients work until ctx ends or they have done all they may. Their
// sessions and subscriptions stay open for Finish. It fails if the run can not
// begin, because ctx ended before the first conversations were made.
func Run(ctx context.Context, w World, o Options, rec *history.Recorder) (*Crew, error) {
	o = o.withDefaults()
	c := newCrew(w, o, rec)
	rng := rand.New(rand.NewPCG(o.Seed, 1))
	mix := drawMix(rng)
	for u := range o.Users {
		for n := range 1 + rng.IntN(o.Devices) {
			c.devices = append(c.devices, newDevice(c, userName(u), n, mix))
		}
	}
	if err := foundConversations(ctx, c.devices[0]); err != nil {
		c.Close()
		return nil, fmt.Errorf("begin the load: %w", err)
	}
	watchers := c.hireWatchers(rng, mix)
	var all sync.WaitGroup
	for _, d := range c.devices {
		all.Go(func() { d.work(ctx) })
	}
	for _, d := range watchers {
		all.Go(func() { watch(ctx, d) })
	}
	if !o.NoObjects {
		c.keepers = hireKeepers(c)
	}
	for _, k := range c.keepers {
		all.Go(func() { k.work(ctx) })
	}
	c.community = newCommunity(c)
	all.Go(func() { c.community.work(ctx) })
	c.assistant = &assistant{community: community{crew: c, rng: rand.New(rand.NewPCG(o.Seed, 6550))}}
	all.Go(func() { c.assistant.work(ctx) })
	c.viewers = newRoomViewers(c)
	for _, v := range c.viewers {
		all.Go(func() { v.work(ctx) })
	}
	c.sharer = newSharer(c)
	all.Go(func() { c.sharer.work(ctx) })
	all.Go(func() { c.timed.work(ctx) })
	all.Go(func() { c.announcer.work(ctx) })
	all.Go(func() { newExporter(c).work(ctx) })
	c.clerks = hireClerks(c)
	for _, k := range c.clerks {
		all.Go(func() { k.work(ctx) })
	}
	all.Go(func() { c.phones.work(ctx) })
	c.owners = hireOwners(c)
	for _, o := range c.owners {
		all.Go(func() { o.work(ctx) })
	}
	all.Go(func() { c.circle.work(ctx) })
	all.Go(func() { c.stream.work(ctx) })
	all.Wait()
	c.devices = append(c.devices, watchers...)
	return c, nil
}

func newCrew(w World, o Options, rec *history.Recorder) *Crew {
	c := &Crew{world: w, opts: o, rec: rec, board: newBoard()}
	c.circle = newCircle(c)
	c.phones = newPhoneLine(c)
	c.stream = newStreamer(c)
	c.timed = newTimedUser(c)
	c.announcer = newAnnouncer(c)
	return c
}

// hireWatchers makes devices that do nothing but read the end of the hot
// conversation, in some runs: what a new leader says in its first milliseconds is
// heard by nobody else.
func (c *Crew) hireWatchers(rng *rand.Rand, m *mix) []*device {
	if rng.IntN(4) > 0 {
		return nil
	}
	var watchers []*device
	for i := range 2 {
		d := newDevice(c, userName(i%c.opts.Users), 24+i, m)
		d.rng = rand.New(rand.NewPCG(c.opts.Seed, uint64(len(c.devices)+2+i)))
		watchers = append(watchers, d)
	}
	return watchers
}

func userName(n int) wire.UserID { return wire.UserID(fmt.Sprintf("u%d", n)) }

// each runs f for all devices at once and waits for them.
func (c *Crew) each(f func(d *device)) {
	var all sync.WaitGroup
	for _, d := range c.devices {
		all.Go(func() { f(d) })
	}
	all.Wait()
}

// mayGoOn counts an operation, and tells whether it may still be done.
func (c *Crew) mayGoOn() bool { return c.done.Add(1) <= int64(c.opts.Operations) }

// Operations returns how many operations were begun.
func (c *Crew) Operations() int { return int(min(c.done.Load(), int64(c.opts.Operations))) }

// Close closes all clients and waits for what reads their subscriptions.
func (c *Crew) Close() {
	for _, v := range c.viewers {
		v.close()
	}
	c.each((*device).signOut)
	c.timed.close()
	c.announcer.close()
	c.circle.close()
	c.phones.close()
	c.stream.close()
	for _, o := range c.owners {
		o.close()
	}
}

// quiet is how long nothing is called before what is derived must be exact: the
// promise says 5 s.
const quiet = 6 * time.Second

// Finish reads what is there at the end: call it when all faults are over and
// the cluster is healthy again. First what is still unknown is asked again and
// each user says a last word. Then, after a quiet time, every user reads every
// conversation from the start with strong reads, the open subscriptions must
// reach the ends of their logs, and cursors, unread counts, members and lists of
// conversations are read. Chatters look at their lists and at each other. Last,
// the objects are deleted, each of their names is claimed,
// and every node is asked for each file. It does not close the clients.
func (c *Crew) Finish(ctx context.Context) error {
	c.rec.Phase(history.PhaseFinal)
	c.each(func(d *device) { settleAccounts(ctx, d) })
	for _, k := range c.keepers {
		k.settle(ctx)
	}
	for _, k := range c.clerks {
		k.settle(ctx)
	}
	c.phones.finish(ctx)
	c.circle.settle(ctx)
	c.stream.finish(ctx)
	if err := clock.Sleep(ctx, quiet); err != nil {
		return fmt.Errorf("wait for quiet: %w", err)
	}
	c.circle.finish(ctx)
	c.each(func(d *device) {
		converge(ctx, d)
		if d.number == 0 {
			readAll(ctx, d)
		}
	})
	for _, o := range c.owners {
		o.finish(ctx)
	}
	if !c.opts.NoObjects {
		c.keepers[0].claimAll(ctx)
	}
	c.clerks[0].readAll(ctx)
	c.community.finish(ctx)
	c.assistant.finish(ctx)
	for _, v := range c.viewers {
		v.finish(ctx)
	}
	c.announcer.finish(ctx)
	c.sharer.finish(ctx)
	c.timed.finish(ctx)
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("read all: %w", err)
	}
	return nil
}

// outcome judges what a call returned. A client that has ended says so in each
// call's error, whatever became of the call.
func (c *Crew) outcome(q *client.Client, err error) (history.Outcome, string) {
	if err == nil {
		if !c.world.Alive(q.Node()) {
			return history.Unknown, "the node is dead"
		}
		return history.OK, ""
	}
	code := wire.CodeOf(err)
	switch {
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return history.Unknown, "time-out"
	case q.Err() != nil:
		return history.Unknown, "closed"
	case errors.Is(err, client.ErrUnheard):
		return history.Unknown, "unheard"
	case code.Retryable(), code == wire.CodeTooOld, code == wire.CodeInternal:
		return history.Unknown, code.String()
	case !c.world.Alive(q.Node()):
		return history.Unknown, "the node is dead"
	default:
		return history.Refused, code.String()
	}
}
