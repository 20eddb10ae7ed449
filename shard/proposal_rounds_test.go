package shard

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/virtual"
)

// slowRaft is a proposer whose raft takes a fixed time, and notes when it is given how much.
type slowRaft struct {
	proposer

	takes  time.Duration
	began  time.Time
	rounds chan string
}

func (r *slowRaft) Apply(entry []byte, _ time.Duration) raft.ApplyFuture {
	_, commands, _ := kernel.DecodeEntry(entry)
	r.rounds <- fmt.Sprint(len(commands), " at ", time.Since(r.began))
	return done{make([]kernel.Result, len(commands)), time.After(r.takes)}
}

type done struct {
	results []kernel.Result
	at      <-chan time.Time
}

func (d done) Error() error  { <-d.at; return nil }
func (d done) Response() any { return d.results }
func (done) Index() uint64   { return 0 }

func newSlowRaft(beat *Beat, takes time.Duration) *slowRaft {
	r := &slowRaft{takes: takes, began: time.Now(), rounds: make(chan string, 100)}
	r.enter, r.leave = func() (raftApplier, bool) { return r, true }, func() {}
	r.refuse, r.last = func() error { return nil }, func() int64 { return 0 }
	r.init(Options{Beat: beat, PackCommands: 8}.withDefaults())
	go r.run()
	go r.answer()
	return r
}

// TestBeat gives commands to two shards, one each millisecond. H holds shard b, as a transfer does.
// A is a background command for shard a.
func TestBeat(t *testing.T) {
	for name, c := range map[string]struct {
		calm     bool
		takes    time.Duration // a round of shard a; one of b takes 5 ms
		commands string
		want     string
	}{
		"a calm node waits for nothing":              {true, 5 * time.Millisecond, "ab....a", "a: 1 at 0s, 1 at 6ms, b: 1 at 1ms,"},
		"a busy one proposes together, after a rest": {false, 5 * time.Millisecond, "abbb..ab", "a: 1 at 0s, 1 at 17.5ms, b: 3 at 5ms, 1 at 17.5ms,"},
		"the rest ends when as many wait again":      {false, 5 * time.Millisecond, "abbb..ab....b", "a: 1 at 0s, 1 at 12ms, b: 3 at 5ms, 2 at 12ms,"},
		"a stuck shard holds up one beat":            {false, time.Second, "ab" + strings.Repeat(".", 38) + "b", "a: 1 at 0s, b: 1 at 25ms, 1 at 40ms,"},
		"a held shard holds up nobody":               {false, 5 * time.Millisecond, "abH...a", "a: 1 at 0s, 1 at 6ms, b:"},
		"no rest follows a lone command":             {false, 5 * time.Millisecond, "aa", "a: 1 at 0s, 1 at 5ms, b:"},
		"a full entry goes at once":                  {false, time.Second, "abbbbbbbb", "a: 1 at 0s, b: 8 at 8ms,"},

		"a background command joins the next entry":    {true, 5 * time.Millisecond, "A.b..a", "a: 2 at 5ms, b: 1 at 2ms,"},
		"the oldest background command sets the delay": {true, 5 * time.Millisecond, "aA.......A", "a: 1 at 0s, 2 at 101ms, b:"},
		"a full entry of background commands":          {true, 5 * time.Millisecond, "AAAAAAAAA", "a: 8 at 7ms, 1 at 108ms, b:"},
	} {
		virtual.Test(t, func(t *testing.T) {
			beat := NewBeat(1)
			if !c.calm {
				beat.join(&seat{}, 2*calmBurst, true)
			}
			shards := map[rune]*slowRaft{'a': newSlowRaft(beat, c.takes), 'b': newSlowRaft(beat, 5*time.Millisecond)}
			for _, to := range c.commands {
				if r := shards[to]; r != nil {
					_ = r.submit(call{cmd: []byte("x"), done: func(Outcome) {}}) // the rounds tell
				}
				if to == 'A' {
					_ = shards['a'].submit(call{key: BackgroundKey("job"), cmd: []byte("x"), done: func(Outcome) {}})
				}
				if to == 'H' {
					shards['b'].hold()
				}
				time.Sleep(time.Millisecond) // of the bubble's clock
			}
			time.Sleep(time.Minute) // of the bubble's clock
			var got []string
			for _, id := range "ab" {
				shards[id].close()
				got = append(got, string(id)+":")
				for len(shards[id].rounds) > 0 {
					got = append(got, <-shards[id].rounds+",")
				}
			}
			if text := strings.Join(got, " "); text != c.want {
				t.Errorf("%s: %s want %s", name, text, c.want)
			}
		})
	}
}
