package shard

import (
	"slices"
	"sync"
	"time"
)

// Beat is a node's group commit: the shards that the node leads propose at the same moment. Their
// appends then share one write to each follower and one sync on each disk, which is most of what a
// Raft round costs. One such moment begins a cycle, which ends when all its rounds are answered.
//
//   - At low load there are no cycles, and nothing waits.
//   - From moderate load on, commands of sessions that send few of them wait for the next cycle,
//     which begins 12 to 25 ms after the last. Any other command takes them along at once.
//   - At high load the other commands wait too, but only while the last cycle's responses bring new
//     commands: until as many wait as it had, or for 1.5 times its duration.
//
// A command's priority decides only when an entry is proposed. The entry takes all waiting commands in
// their order, and a full entry never waits. Commands that name no session, such as those of the server
// API, sign-ins and outbox deliveries, are prompt. Those with a [BackgroundKey] wait at any load.
//
// Each node has its own cycles. Synchronising them across nodes is slower, because the CPUs idle while
// all disks sync.
type Beat struct {
	sessions sessionRates

	mu struct {
		sync.Mutex
		high     rateThreshold // counts all but background commands
		moderate rateThreshold // counts paced commands
		cycle    uint64        // the number of the last one
		began    time.Time
		commands int           // in it
		inFlight int           // its rounds without an answer
		took     time.Duration // the last cycle that has ended
		waiting  []*participant
		queued   demand      // their commands
		timer    *time.Timer // begins the next cycle, while somebody waits
	}
}

const (
	// calmBurst is how many commands may follow each other at once before a rate counts.
	calmBurst = 32
	// moderateFraction is the high rate divided by the moderate one.
	moderateFraction = 8
	// Paced commands wait until minInterval after the last cycle began, and intervalPerCommand longer
	// for each command that it had.
	minInterval        = 12 * time.Millisecond
	intervalPerCommand = time.Millisecond
	// maxInterval bounds every wait, also that for a shard that is stuck.
	maxInterval = 25 * time.Millisecond
	// delayPercent bounds the delay of prompt commands after a cycle, relative to its duration.
	delayPercent = 150
)

// priority says how long a command may wait for others to share its round.
type priority uint8

const (
	priorityPrompt     priority = iota // its sender may be waiting to send the next one
	priorityPaced                      // see sessionRates
	priorityBackground                 // see BackgroundKey
)

// demand counts the commands that somebody waits for.
type demand struct{ prompt, paced int }

func (d *demand) total() int { return d.prompt + d.paced }

func (d *demand) add(p priority, n int) {
	switch p {
	case priorityPrompt:
		d.prompt += n
	case priorityPaced:
		d.paced += n
	case priorityBackground:
	}
}

// rateThreshold is a leaky bucket that detects more than one command in each gap.
type rateThreshold struct {
	gap     time.Duration
	drained time.Time
}

func (r *rateThreshold) add(now time.Time, commands int) {
	level := max(r.drained.Sub(now), 0) + time.Duration(commands)*r.gap
	r.drained = now.Add(min(level, 2*calmBurst*r.gap))
}

func (r *rateThreshold) exceeded(now time.Time) bool { return r.drained.Sub(now) >= calmBurst*r.gap }

// participant is one proposer's part in the group commit, whose lock guards it.
type participant struct {
	wake   func() // must not block
	waits  bool
	queued demand // while it waits
	cycle  uint64 // that has woken it, until it proposes
}

// NewBeat returns the group commit of a node whose load is high above calm commands a second, and
// moderate above an eighth of that.
func NewBeat(calm int) *Beat {
	b := new(Beat)
	b.sessions.epoch = time.Now()
	b.mu.high.gap = time.Second / time.Duration(calm)
	b.mu.moderate.gap = moderateFraction * b.mu.high.gap
	return b
}

// Busy reports whether the load is moderate or high.
func (b *Beat) Busy() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	return b.mu.high.exceeded(now) || b.mu.moderate.exceeded(now)
}

// classify returns the priority of a new command.
func (b *Beat) classify(key uint64, command []byte) priority {
	switch {
	case IsBackground(key):
		return priorityBackground
	case b != nil && b.sessions.slow(command):
		return priorityPaced
	}
	return priorityPrompt
}

// join reports whether a round may begin now, and in which cycle: 0 is none. If it may not, the
// participant is woken in time. An urgent round never waits.
func (b *Beat) join(p *participant, d demand, urgent bool) (cycle uint64, ok bool) {
	if b == nil {
		return 0, true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	b.removeLocked(p)
	if p.cycle == 0 && !urgent && (b.mu.high.exceeded(now) || b.pacesLocked(d, now)) {
		p.waits, p.queued, b.mu.waiting = true, d, append(b.mu.waiting, p)
		b.mu.queued.prompt += d.prompt
		b.mu.queued.paced += d.paced
		if b.scheduleLocked(now); p.cycle == 0 {
			return 0, false
		}
	}
	b.mu.high.add(now, d.total())
	b.mu.moderate.add(now, d.paced)
	if p.cycle != 0 || urgent {
		b.mu.commands += d.total()
	}
	cycle, p.cycle = p.cycle, 0
	return cycle, true
}

// pacesLocked reports whether some commands wait for a whole interval.
func (b *Beat) pacesLocked(d demand, now time.Time) bool {
	return d.prompt == 0 && b.mu.moderate.exceeded(now)
}

// grow counts one more command of a participant that join has told to wait.
func (b *Beat) grow(p *participant, of priority) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !p.waits {
		return
	}
	p.queued.add(of, 1)
	b.mu.queued.add(of, 1)
	switch {
	case of == priorityPrompt && p.queued.prompt == 1:
		p.wake() // it joins again, for a shorter wait or none
	case b.mu.queued.prompt > 0 && b.refilledLocked():
		b.scheduleLocked(time.Now())
	}
}

// refilledLocked reports whether the last cycle's senders are probably all waiting again.
func (b *Beat) refilledLocked() bool {
	return b.mu.inFlight == 0 && b.mu.queued.total() >= b.mu.commands
}

// leave is for a participant that proposes nothing for now: no cycle waits for it.
func (b *Beat) leave(p *participant) {
	if b == nil {
		return
	}
	b.mu.Lock()
	b.removeLocked(p)
	cycle := p.cycle
	p.cycle = 0
	b.mu.Unlock()
	b.answered(cycle)
}

func (b *Beat) removeLocked(p *participant) {
	if p.waits {
		b.mu.queued.prompt -= p.queued.prompt
		b.mu.queued.paced -= p.queued.paced
		p.waits, b.mu.waiting = false, slices.DeleteFunc(b.mu.waiting, func(other *participant) bool { return other == p })
	}
}

// answered ends a round that join has let begin.
func (b *Beat) answered(cycle uint64) {
	if cycle == 0 {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if cycle != b.mu.cycle {
		return // the others have gone on
	}
	if b.mu.inFlight--; b.mu.inFlight > 0 {
		return
	}
	now := time.Now()
	b.mu.took = now.Sub(b.mu.began)
	b.scheduleLocked(now)
}

// commitsWithin reports whether the participant waits for a cycle that should end within limit.
func (b *Beat) commitsWithin(p *participant, limit time.Duration) bool {
	if b == nil {
		return false
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return p.waits && b.delayLocked(time.Now())+b.mu.took <= limit
}

// delayLocked returns the time until the next cycle.
func (b *Beat) delayLocked(now time.Time) time.Duration {
	var interval time.Duration
	switch {
	case b.mu.inFlight > 0:
		interval = maxInterval
	case b.pacesLocked(b.mu.queued, now):
		interval = minInterval + time.Duration(b.mu.commands)*intervalPerCommand
	case !b.refilledLocked():
		interval = b.mu.took * (100 + delayPercent) / 100
	}
	return max(b.mu.began.Add(min(interval, maxInterval)).Sub(now), 0)
}

// scheduleLocked begins a cycle of those who wait, now or when it is due.
func (b *Beat) scheduleLocked(now time.Time) {
	switch delay := b.delayLocked(now); {
	case len(b.mu.waiting) == 0:
	case delay > 0 && b.mu.timer == nil:
		b.mu.timer = time.AfterFunc(delay, b.due)
	case delay > 0:
		b.mu.timer.Reset(delay)
	default:
		b.mu.cycle, b.mu.commands = b.mu.cycle+1, 0
		b.mu.began, b.mu.inFlight = now, len(b.mu.waiting)
		for _, p := range b.mu.waiting {
			p.waits, p.cycle = false, b.mu.cycle
			p.wake()
		}
		clear(b.mu.waiting)
		b.mu.waiting, b.mu.queued = b.mu.waiting[:0], demand{}
	}
}

func (b *Beat) due() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.scheduleLocked(time.Now())
}
