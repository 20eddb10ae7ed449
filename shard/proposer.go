package shard

import (
	"errors"
	"runtime"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// maxInFlight is how many entries one leader has in raft at once: one, and a
// second only when a full one waits.
const maxInFlight = 2

// proposer takes commands into the Raft log. With three replicas, a Raft round costs four messages and
// three syncs however few commands it has, so the proposer makes as few rounds as it can:
//
//  1. Commands wait in a bounded queue, of which one key may take a quarter.
//  2. When [Beat] allows a round, the goroutine of run packs the waiting commands into one entry, by
//     default up to 256 or 128 KiB. It gives the entry a timestamp, which is the only clock that apply
//     has.
//  3. That entry is in flight while the next one fills. A second is proposed only when it is full.
//  4. The goroutine of answer reports the results, in log order.
//
// Followers learn of a commit from the next append, which an idle leader sends within a second.
type proposer struct {
	shard       wire.ShardID
	enter       func() (raftApplier, bool) // false while raft is being stopped
	leave       func()                     // once for each enter, when raft has answered
	refuse      func() error               // non-nil while this replica is not the leader
	last        func() int64               // stamp of the last applied entry
	clock       clock.Wall
	ready       func() bool // whether clock may stamp entries
	stuck       func()      // told that raft has refused for too long because of a transfer
	limit       time.Duration
	bundles     func() bool
	level       func() uint32
	groupCommit *Beat
	participant participant

	mu struct {
		sync.Mutex
		queue    *queue
		inFlight int
		held     int  // while above 0, nothing is proposed
		delayed  bool // the proposing goroutine waits for the group commit
		closed   bool // nothing more is let in
	}
	wake    chan struct{} // cap 1: something the proposing goroutine waits for has changed
	batches chan *batch   // cap maxInFlight: proposed, not yet answered
	free    chan *batch   // batches for use again

	timer      *time.Timer // wakes the proposing goroutine when background commands are due
	stamp      int64       // of the last entry proposed below level 16; of the proposing goroutine
	transferAt time.Time   // since when raft refuses because of a transfer; of the answering goroutine
	counters   counters
}

// raftApplier is the part of *raft.Raft that the proposer needs.
type raftApplier interface {
	Apply(cmd []byte, timeout time.Duration) raft.ApplyFuture
}

// batch is one entry's calls.
type batch struct {
	calls  []call
	cmds   [][]byte
	cycle  uint64 // of the group commit; 0: none
	entry  []byte
	future raft.ApplyFuture // nil if it was not proposed
	err    error            // why it was not
}

func (p *proposer) init(o Options) {
	p.clock, p.groupCommit, p.participant.wake = o.Clock, o.Beat, p.signal
	p.ready, p.bundles, p.level = o.ClockReady, o.Bundles, o.Level
	p.limit = 2 * o.ElectionTimeout
	p.mu.queue = newQueue(o)
	p.wake = make(chan struct{}, 1)
	p.batches = make(chan *batch, maxInFlight)
	p.free = make(chan *batch, maxInFlight+1)
}

// submit queues a call, or says why not.
func (p *proposer) submit(c call) error {
	c.priority = p.groupCommit.classify(c.key, c.cmd)
	refusal := p.refuse()
	p.mu.Lock()
	switch {
	case p.mu.closed:
		refusal = ErrClosed
	case refusal != nil && p.mu.held > 0:
		refusal = nil // who leads is about to be known
	}
	if refusal != nil {
		p.mu.Unlock()
		return refusal
	}
	if err := p.mu.queue.push(c); err != nil {
		p.mu.Unlock()
		p.counters.refused.Add(1)
		return err
	}
	if p.mu.delayed {
		p.groupCommit.grow(&p.participant, c.priority)
	}
	// The goroutine need not be woken for each call: only when it may act.
	free := p.mu.inFlight == 0 && !p.mu.delayed || p.mu.inFlight < maxInFlight && p.mu.queue.full()
	act := p.mu.held == 0 && free
	p.mu.Unlock()
	if act {
		p.signal()
	}
	return nil
}

func (p *proposer) signal() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// hold stops proposing until release: commands wait in the queue, to be
// proposed or refused after that.
func (p *proposer) hold() {
	p.mu.Lock()
	p.mu.held++
	p.mu.Unlock()
}

func (p *proposer) release() {
	p.mu.Lock()
	p.mu.held--
	p.mu.Unlock()
	p.signal()
}

// close lets nothing more in; what waits is answered with ErrClosed. run
// returns after that.
func (p *proposer) close() {
	p.mu.Lock()
	p.mu.closed = true
	p.mu.Unlock()
	p.signal()
}

// run packs and proposes until the proposer is closed and its queue is empty.
// It owns the channel of batches and closes it.
func (p *proposer) run() {
	defer close(p.batches)
	p.timer = time.AfterFunc(backgroundDelay, p.signal)
	defer p.timer.Stop()
	for {
		b, more := p.next()
		if !more {
			return
		}
		if b == nil {
			<-p.wake
			// Whoever else has commands and is ready to run queues them first: on a
			// busy node more commands go in one entry, on an idle one this costs
			// nothing.
			runtime.Gosched()
			continue
		}
		p.propose(b)
	}
}

// next takes the next batch, or nil if none may be proposed now.
// It returns false when there will be none any more.
func (p *proposer) next() (_ *batch, more bool) {
	refusal := p.refuse()
	p.mu.Lock()
	defer p.mu.Unlock()
	q := p.mu.queue
	p.mu.delayed = false
	if p.mu.closed {
		refusal = ErrClosed
	}
	if q.len() == 0 {
		return nil, !p.mu.closed
	}
	urgent := q.full() || refusal != nil
	if p.waitsLocked(urgent) {
		return nil, true
	}
	cycle, now := p.groupCommit.join(&p.participant, q.demand, urgent)
	if !now {
		p.mu.delayed = true
		return nil, true
	}
	b := p.batch()
	b.calls = q.take(b.calls[:0])
	b.cycle, b.err = cycle, refusal
	p.mu.inFlight++
	return b, true
}

// waitsLocked reports whether the queued commands must wait, whatever the other shards do.
func (p *proposer) waitsLocked(urgent bool) bool {
	switch {
	case p.mu.inFlight >= maxInFlight:
		return true
	case p.mu.held > 0 && !p.mu.closed:
		p.groupCommit.leave(&p.participant)
		return true
	case urgent:
		return false
	case p.mu.inFlight > 0:
		return true
	}
	delay := p.mu.queue.delay()
	if delay > 0 {
		p.timer.Reset(delay)
	}
	return delay > 0
}

func (p *proposer) batch() *batch {
	select {
	case b := <-p.free:
		return b
	default:
		return &batch{}
	}
}

// propose hands a batch to raft and to the answering goroutine.
func (p *proposer) propose(b *batch) {
	if b.err == nil && !p.ready() {
		b.err = ErrOverloaded
		p.counters.refused.Add(uint64(len(b.calls)))
	}
	if b.err == nil {
		b.cmds = b.cmds[:0]
		size := entryOverhead
		for i := range b.calls {
			b.cmds = append(b.cmds, b.calls[i].cmd)
			size += len(b.calls[i].cmd) + 3
		}
		// raft, its log and its followers keep the entry: it cannot be reused.
		var level uint32
		if p.level != nil {
			level = p.level()
		}
		b.entry = kernel.AppendEntryAt(make([]byte, 0, size+1), level, p.nextStamp(level), b.cmds)
		if p.bundles != nil && p.bundles() {
			b.entry = kernel.Bundled(b.entry)
		}
		p.apply(b)
	}
	p.batches <- b
}

// nextStamp returns the stamp of a new entry. Where a [kernel.Rewind] may be in flight, it is the
// clock's alone: an earlier stamp would undo the rewind, and apply keeps the order anyway.
func (p *proposer) nextStamp(level uint32) int64 {
	if level >= kernel.RewindLevel {
		return p.clock.Millis()
	}
	p.stamp = max(p.clock.Millis(), p.stamp, p.last())
	return p.stamp
}

func (p *proposer) apply(b *batch) {
	instance, ok := p.enter()
	if !ok {
		b.err = ErrOverloaded
		return
	}
	b.future = instance.Apply(b.entry, 0)
	p.counters.entries.Add(1)
	p.counters.commands.Add(uint64(len(b.calls)))
}

// answer tells the outcomes of proposed batches, in order, until there are no
// more.
func (p *proposer) answer() {
	for b := range p.batches {
		results, err := p.outcome(b)
		p.groupCommit.answered(b.cycle)
		// The next round starts before the callbacks of this one run.
		p.mu.Lock()
		p.mu.queue.answered(b.calls)
		p.mu.inFlight--
		more := p.mu.queue.len() > 0
		p.mu.Unlock()
		if more {
			p.signal()
		}
		tell(b.calls, results, err)
		b.reset()
		select {
		case p.free <- b:
		default:
		}
	}
}

func tell(calls []call, results []kernel.Result, err error) {
	for i := range calls {
		if err != nil {
			calls[i].done(Outcome{Err: err})
			continue
		}
		calls[i].done(Outcome{Result: results[i]})
	}
}

func (b *batch) reset() {
	clear(b.calls)
	clear(b.cmds)
	b.entry, b.future, b.err = nil, nil, nil
}

// outcome waits for a batch's answers.
func (p *proposer) outcome(b *batch) ([]kernel.Result, error) {
	if b.future == nil {
		return nil, b.err
	}
	err := b.future.Error()
	p.leave()
	p.watchTransfer(err)
	if err == nil {
		if results, ok := b.future.Response().([]kernel.Result); ok && len(results) == len(b.calls) {
			return results, nil
		}
		// The state machine has stopped, or the entry was applied before this
		// process started: either way the answers are not known here.
		p.counters.uncertain.Add(1)
		return nil, ErrUncertain
	}
	// These two are answered before raft writes the entry anywhere. Every other
	// error, shutdown included, may come after.
	if errors.Is(err, raft.ErrNotLeader) || errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		return nil, p.rejection()
	}
	p.counters.uncertain.Add(1)
	return nil, ErrUncertain
}

// rejection returns the error for an entry that raft has not accepted. One that has raced with the start of a
// transfer is redirected like the commands queued behind it, which would otherwise overtake it.
func (p *proposer) rejection() error {
	p.mu.Lock()
	held := p.mu.held > 0
	p.mu.Unlock()
	switch refusal := p.refuse(); {
	case refusal != nil:
		return refusal
	case held:
		return &NotLeaderError{Shard: p.shard}
	default:
		return ErrOverloaded
	}
}

// watchTransfer notices a leader that refuses everything because of a transfer
// that will never end, which raft can be left with when a transfer and a lost
// leadership meet.
func (p *proposer) watchTransfer(err error) {
	if !errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		p.transferAt = time.Time{}
		return
	}
	if p.transferAt.IsZero() {
		p.transferAt = time.Now()
		return
	}
	if time.Since(p.transferAt) > p.limit {
		p.transferAt = time.Time{}
		p.stuck()
	}
}
