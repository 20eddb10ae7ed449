//go:build e2e

package e2e

import (
	"cmp"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
)

// shardStep is one thing that happens to a large shard under load. They run in this order.
type shardStep struct {
	name string
	run  func(*shardRun)
}

var shardSteps = []shardStep{
	{"failover", (*shardRun).failover}, // first, while no node has searched
	{"restart", (*shardRun).restart},
	{"split", (*shardRun).split},
	{"move", (*shardRun).move},
	{"backup", (*shardRun).backup},
	{"expiry", (*shardRun).expire},
}

// TestScaleShard is "make scale-shard". The Makefile describes its options.
func TestScaleShard(t *testing.T) {
	dir := os.Getenv("SCALE_SHARD_DATA")
	if dir == "" {
		t.Skip("a measurement: make scale-shard")
	}
	// Every node gets the same caches at any size: 64 MiB for blocks, and 128 MiB each for rows and search filters.
	t.Setenv("GOMEMLIMIT", "4GiB")
	t.Setenv("QUORATE_SHARED_MACHINE", "false")
	t.Setenv("GOMAXPROCS", fmt.Sprint(max(2, runtime.NumCPU()))) // as with shared_machine
	names := strings.Fields(os.Getenv("SCALE_SHARD_STEPS"))
	steps := slices.DeleteFunc(slices.Clone(shardSteps), func(s shardStep) bool { return !slices.Contains(names, s.name) })
	if len(steps) != len(names) {
		t.Fatalf("STEPS is %q, expected some of failover, restart, split, move, backup and expiry", names)
	}
	deadline := time.Now().Add(must[time.Duration](t)(time.ParseDuration(cmp.Or(os.Getenv("SCALE_SHARD_FILL"), "24h"))))
	var report shardReport
	for size := range strings.FieldsSeq(os.Getenv("SCALE_SHARD_SIZES")) {
		data := loadShardData(t, dir, must[float64](t)(strconv.ParseFloat(size, 64)))
		if !data.fill(t, deadline) {
			t.Fatalf("the data of %s GB is not complete yet: run this again", size)
		}
		if len(steps) > 0 {
			report = append(report, measureShard(t, data, steps))
		}
	}
	if len(report) == 0 {
		return
	}
	table, missed := report.markdown()
	t.Log("\n" + table)
	sure(0, os.WriteFile(os.Getenv("SCALE_SHARD_REPORT"), []byte(table), 0o644))
	for _, name := range missed {
		t.Errorf("target missed: %s", name)
	}
}

// shardRun is the steps at one size.
type shardRun struct {
	*largeCluster
	users   *shardUsers
	load    *shardLoad
	figures *shardFigures
	quiet   time.Duration // the p99 of sends; 0: not measured yet
}

func measureShard(t *testing.T, data *shardData, steps []shardStep) *shardFigures {
	data.reset()
	r := &shardRun{largeCluster: data.start(t), figures: &shardFigures{gb: data.GB}}
	defer r.Stop()
	r.users = data.dial(r.largeCluster)
	defer r.users.close()
	r.load = r.users.load(t)
	defer r.load.stop()
	stored, _ := r.usage()
	r.figures.add(shardFigure{name: "State store of the smallest node", value: float64(stored) / 1e9, unit: "GB"})
	if float64(stored) < data.GB*1e9 {
		t.Errorf("a node has only %d bytes", stored)
	}
	for _, step := range steps {
		began := time.Now()
		step.run(r)
		t.Logf("%v GB: %s took %v", data.GB, step.name, time.Since(began).Round(time.Second))
	}
	resident := r.settle()
	r.figures.add(shardFigure{name: "Memory of the largest node at the end", value: float64(resident >> 20), unit: "MiB", growth: 2})
	r.figures.add(shardFigure{name: "Peak memory of any node", value: float64(r.peak >> 20), unit: "MiB", growth: 2})
	messages, wrong := r.load.check()
	r.search(0)
	r.awaitFor("the replicas' hash chains agree", func() bool {
		s := r.status()
		return s.Healthy && s.Shards[0].Chains == "agree" && s.Shards[len(s.Shards)-1].Chains == "agree"
	})
	r.figures.add(shardFigure{name: "Old and new messages read back", value: float64(messages)})
	r.figures.add(shardFigure{name: "Conversations with one lost, repeated or changed", value: float64(wrong)})
	if r.Stop(); !t.Failed() {
		sure(0, os.RemoveAll(data.path("run")))
	}
	return r.figures
}

// search finds all needles through a node, and returns how long that took.
func (r *shardRun) search(at int) time.Duration {
	c := r.data.dialOne(r.largeCluster, false, searcher, at)
	defer func() { _ = c.Close() }()
	missing, began := 0, time.Now()
	for q, more := (client.MessageSearch{Query: needle}), true; more; more = q.After != "" {
		page := sure(c.Search().Messages(r.t.Context(), q))
		missing, q.After = missing-len(page.Items), page.Next
	}
	took := time.Since(began)
	for i := range r.data.chats {
		missing += min(r.data.chats[i].needleAt, 1)
	}
	if missing != 0 {
		r.t.Errorf("the search misses %d messages", missing)
	}
	return took
}

// recoveries are the times of three restarts.
type recoveries struct{ ready, first, warm []time.Duration }

func (s *recoveries) search(r *shardRun, at int) {
	s.first = append(s.first, r.search(at))
	for range 5 {
		s.warm = append(s.warm, r.search(at))
	}
}

func (s *recoveries) start(r *shardRun, i int) {
	r.awaitEnd(i)
	began := time.Now()
	r.run(i)
	r.awaitReady(i)
	s.ready = append(s.ready, time.Since(began))
}

func (s *recoveries) report(r *shardRun, stop, event string) {
	r.t.Logf("%s: ready %v, first search %v, warm %v", event, s.ready, s.first, s.warm)
	ready, first, warm := quantile(s.ready, 0.5), quantile(s.first, 0.5), quantile(s.warm, 0.5)
	r.figures.add(shardFigure{name: "Time until ready after " + stop, value: millis(ready), unit: "ms", growth: 2})
	r.figures.add(shardFigure{name: "Longest send during a " + event, value: millis(slices.Max(r.load.take())), unit: "ms"})
	r.figures.add(shardFigure{name: "First search after a " + event + ", against a warm one", value: millis(first), unit: "ms", base: millis(warm), most: 10})
}

// lead makes a node the shard's leader, also after the others have restarted.
func (r *shardRun) lead(i int) {
	r.await("the cluster is healthy", func() bool { return r.status().Healthy })
	r.operate(false, "shard", "move", "1", "--to", r.Nodes[i].Name)
	r.await(r.Nodes[i].Name+" leads", func() bool { return r.leader() == i })
}

// failover kills the leader three times. That is the only node that has searched, so its successor never has.
func (r *shardRun) failover() {
	var s recoveries
	r.load.take()
	for range 3 {
		dead := r.leader()
		r.notePeak(dead)
		r.Kill(dead)
		r.awaitEnd(dead)
		next := r.leader()
		s.search(r, next)
		s.start(r, dead)
		r.lead(next)
	}
	s.report(r, "a kill", "failover")
}

// restart stops each node in order, starts it, and has it lead.
func (r *shardRun) restart() {
	var s recoveries
	r.load.take()
	for i, n := range r.Nodes {
		r.notePeak(i)
		sure(0, syscall.Kill(n.PID, syscall.SIGTERM))
		s.start(r, i)
		r.lead(i)
		s.search(r, i)
	}
	s.report(r, "an orderly stop", "restart")
}

func (r *shardRun) split() {
	r.load.take()
	r.operate(false, "shard", "split", "1")
	r.await("the cluster is healthy", func() bool { return r.status().Healthy })
	time.Sleep(time.Second) // for the sends that have waited
	r.figures.add(shardFigure{name: "Longest send during a split", value: millis(slices.Max(r.load.take())), unit: "ms"})
}

// during compares the sends during some work with those of a quiet time before the first such work.
func (r *shardRun) during(what string, work func()) {
	measure := func(what string, work func()) (p99, took time.Duration) {
		_, before := r.usage()
		r.load.take()
		began := time.Now()
		work()
		sends, took := r.load.take(), time.Since(began)
		_, after := r.usage()
		r.t.Logf("%s: %d sends, p50 %v, p90 %v, p99 %v, longest %v; the nodes used %.2f cores", what, len(sends),
			quantile(sends, 0.5), quantile(sends, 0.9), quantile(sends, 0.99), quantile(sends, 1), (after-before).Seconds()/took.Seconds())
		return quantile(sends, 0.99), took
	}
	if r.settle(); r.quiet == 0 {
		r.quiet, _ = measure("quiet", func() { time.Sleep(20 * time.Second) })
	}
	p99, took := measure(what, work)
	r.figures.add(shardFigure{name: "Duration of " + what, value: took.Seconds(), unit: "s"})
	r.figures.add(shardFigure{name: "p99 of sends during " + what + ", against a quiet time", value: millis(p99), unit: "ms", base: millis(r.quiet), most: 3})
}

// move gives a new node a replica of the first shard, and its leadership.
func (r *shardRun) move() {
	r.addNode()
	r.during("a move", func() { r.operate(false, "shard", "move", "1", "--to", "n4") })
}

func (r *shardRun) backup() {
	dir := r.data.path("run", "backups")
	r.during("a backup", func() { r.operate(false, "backup", "create", dir, "--unencrypted") })
	r.operate(false, "backup", "verify", dir)
	sure(0, os.RemoveAll(dir))
	syscall.Sync() // so that the next step does not meet the deletion
}

// expire shortens the retention of one app so that all its messages are deleted.
func (r *shardRun) expire() {
	chats := slices.DeleteFunc(slices.Clone(r.data.chats), func(c filledChat) bool { return !c.expires })
	awaitEmpty := func(c *filledChat) {
		r.awaitFor("the messages expire", func() bool {
			return len(sure(r.users.conversation(c).History(r.t.Context(), client.Range{Limit: 1})).Messages) == 0
		})
	}
	r.during("an expiry", func() {
		r.operate(true, "app", "set", fmt.Sprintf("messages.retention=%ds", max(1, int(time.Since(r.data.Filled).Seconds()))), "--now")
		for i := range 100 {
			awaitEmpty(&chats[(i+1)*len(chats)/100-1])
		}
	})
	atOnce(len(chats), 8, func(i int) { awaitEmpty(&chats[i]) })
}

func millis(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
