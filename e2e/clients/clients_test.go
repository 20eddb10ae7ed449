//go:build e2e

package clients

import (
	"flag"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/wire"
)

const binary = "../../bin/quorate"

var (
	quick         = flag.Bool("quick", false, "kill only one node, and use short timeouts")
	onlyScenarios = flag.String("scenarios", "", "the scenarios to run, with commas between them; default: all")
	hangAfter     = flag.Duration("hang-after", 0, "how long one step may take before it counts as hung; default: 2m, or 20s with -quick")
)

func stepTimeout() time.Duration {
	switch {
	case *hangAfter > 0:
		return *hangAfter
	case *quick:
		return 20 * time.Second
	default:
		return 2 * time.Minute
	}
}

type fault struct {
	node   int
	signal syscall.Signal
}

// faults end every node once, so each client loses its session and each shard its leader.
func faults() []fault {
	all := []fault{{0, syscall.SIGKILL}, {1, syscall.SIGKILL}, {2, syscall.SIGKILL}, {0, syscall.SIGTERM}}
	if *quick {
		return all[:1]
	}
	return all
}

// cast is one driver's part of the test.
type cast struct {
	talker *actor
	steps  map[string]step
	// openStream runs once all drivers are prepared, because a stream ends after two idle minutes. It may be nil.
	openStream func(*testing.T)
}

// prepare runs the first part of a driver's scenarios.
func (c *cast) prepare(t *testing.T, s *suite, l language, chosen []string) {
	d, peer := s.startDriver(t, l), s.dial(t, wire.UserID(l.name+"-peer"))
	c.talker, c.steps = s.newActor(t, l, d, peer, "talker"), map[string]step{}
	for _, one := range scenarios {
		if one.prepare == nil || !l.runs(one.name) || !slices.Contains(chosen, one.name) {
			continue
		}
		prepare := func(t *testing.T) { c.steps[l.name+"/"+one.name] = one.prepare(t, s.newActor(t, l, d, peer, one.name)) }
		if one.name == "stream" {
			c.openStream = prepare
		} else {
			t.Run(one.name, prepare)
		}
	}
}

func TestClients(t *testing.T) {
	chosen, drivers := choose(t, *onlyScenarios, scenarioNames()), chosenLanguages(t)
	if len(drivers) == 0 {
		t.Skip("no driver can run")
	}
	s, casts := startSuite(t), make([]cast, len(drivers))
	var preparing sync.WaitGroup
	for i, l := range drivers {
		preparing.Go(func() { t.Run(l.name, func(t *testing.T) { casts[i].prepare(t, s, l, chosen) }) })
	}
	preparing.Wait()
	casts = slices.DeleteFunc(casts, func(c cast) bool { return c.talker == nil })

	var talkers []*actor
	for _, c := range casts {
		if c.openStream != nil {
			t.Run(c.talker.language.name+"/stream", c.openStream)
		}
		if slices.Contains(chosen, failover) && c.talker.language.runs(failover) {
			talkers = append(talkers, c.talker)
		}
	}
	load := startTraffic(t, talkers)
	for round, fault := range faults() {
		victim := s.cluster.Nodes[fault.node]
		load.during(t, func() {
			load.recorder.Note(wire.NodeID(victim.Name), "%v", fault.signal)
			must(t, syscall.Kill(victim.PID, fault.signal))
			s.down.Store(int32(fault.node))
		}, func() { runSteps(t, casts, round) })
		for _, a := range talkers {
			eventually(t, true, func() bool {
				node := a.do(t, command{Op: "status"}).Node
				return node != "" && node != wire.NodeID(victim.Name)
			})
		}
		if t.Failed() {
			break
		}
		s.cluster.Restart(fault.node)
		s.cluster.AwaitHealthy(fault.node, s.tls)
	}
	if len(talkers) > 0 {
		t.Run("checkers", func(t *testing.T) { load.judge(t) })
	}
	if slices.Contains(chosen, "tag") {
		t.Run("late-sign-in", func(t *testing.T) { lateSignIn(t, s) })
	}
}

func runSteps(t *testing.T, casts []cast, round int) {
	var running sync.WaitGroup
	for _, c := range casts {
		for name, run := range c.steps {
			running.Go(func() { t.Run(fmt.Sprint(name, "/", round), func(t *testing.T) { run(t, round) }) })
		}
	}
	running.Wait()
}
