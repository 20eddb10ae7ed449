package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// loadReport is the output of either load generator. It is the subset of "quorate bench ingest --json" that is
// compared.
type loadReport struct {
	Completed float64 `json:"completed_per_s"`
	Messages  int     `json:"messages"`
	Errors    int     `json:"errors"`
	Latency   latency `json:"latency_ms"`
	Seconds   float64 `json:"seconds"`
}

// latency holds percentiles in milliseconds.
type latency struct {
	P50  float64 `json:"p50"`
	P99  float64 `json:"p99"`
	P999 float64 `json:"p99_9"`
	Max  float64 `json:"max"`
}

// drainTimeout bounds the wait for acknowledgements after the measurement window.
const drainTimeout = 30 * time.Second

// natsLoadRun keeps messages in flight on a NATS cluster, as
// "quorate bench ingest" does on Quorate.
type natsLoadRun struct {
	servers     []string
	streams     int
	subjects    int // the total over all streams; a subject corresponds to a conversation
	connections int
	inFlight    int // over all connections
	body        int
	warmup      time.Duration
	duration    time.Duration

	from, until time.Time // the measurement window
}

// natsLane is one connection.
type natsLane struct {
	run   *natsLoadRun
	conn  *nats.Conn
	js    jetstream.JetStream
	slots chan struct{} // a semaphore with one slot for each message in flight

	mu         sync.Mutex
	due        map[*nats.Msg]time.Time
	latencies  []time.Duration // for the messages that were due in the window
	completed  int             // messages acknowledged in the window, whenever they were due
	errors     int
	firstError error
}

func natsLoad(ctx context.Context, args []string, out, progress io.Writer) error {
	var servers string
	r := &natsLoadRun{}
	flags := flag.NewFlagSet("nats-load", flag.ContinueOnError)
	flags.StringVar(&servers, "servers", "", "addresses of the servers, with commas")
	flags.IntVar(&r.streams, "streams", 8, "streams, as nats-load's caller has made them")
	flags.IntVar(&r.subjects, "subjects", 64, "subjects that the messages go round in")
	flags.IntVar(&r.connections, "connections", 8, "connections, spread over the servers")
	flags.IntVar(&r.inFlight, "in-flight", 64, "messages without an answer, over all connections")
	flags.IntVar(&r.body, "body", 256, "bytes of a message")
	flags.DurationVar(&r.warmup, "warmup", 2*time.Second, "not measured")
	flags.DurationVar(&r.duration, "duration", 8*time.Second, "measured")
	if err := parse(flags, args, progress); err != nil {
		return err
	}
	if r.streams < 1 || r.subjects < r.streams || r.connections < 1 || r.inFlight < r.connections || r.body < 1 {
		return fmt.Errorf("%w: want at least one of each, a subject for each stream and a message for each connection", errUsage)
	}
	r.servers = strings.Split(servers, ",")
	report, err := r.run(ctx, progress)
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(report)
}

func (r *natsLoadRun) run(ctx context.Context, progress io.Writer) (loadReport, error) {
	lanes := make([]*natsLane, r.connections)
	for i := range lanes {
		l, err := r.open(i)
		if err != nil {
			return loadReport{}, fmt.Errorf("connection %d: %w", i, err)
		}
		defer l.conn.Close()
		lanes[i] = l
	}
	fmt.Fprintf(progress, "warming up for %v, measuring for %v\n", r.warmup, r.duration)
	r.from = time.Now().Add(r.warmup)
	r.until = r.from.Add(r.duration)
	running, cancel := context.WithDeadline(ctx, r.until)
	defer cancel()
	var all sync.WaitGroup
	for i, l := range lanes {
		all.Go(func() { l.saturate(running, i) })
	}
	all.Wait()
	for _, l := range lanes {
		l.drain()
	}
	return r.report(lanes, progress), ctx.Err()
}

func (r *natsLoadRun) open(i int) (*natsLane, error) {
	share := r.inFlight / r.connections
	if i < r.inFlight%r.connections {
		share++
	}
	l := &natsLane{run: r, slots: make(chan struct{}, share), due: map[*nats.Msg]time.Time{}}
	var err error
	if l.conn, err = nats.Connect(r.servers[i%len(r.servers)], nats.DontRandomize()); err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	l.js, err = jetstream.New(l.conn,
		jetstream.WithPublishAsyncMaxPending(r.inFlight+r.connections),
		jetstream.WithPublishAsyncAckHandler(func(_ jetstream.JetStream, m *nats.Msg, _ *jetstream.PubAck) { l.onResponse(m, nil) }),
		jetstream.WithPublishAsyncErrHandler(func(_ jetstream.JetStream, m *nats.Msg, err error) { l.onResponse(m, err) }))
	if err != nil {
		l.conn.Close()
		return nil, fmt.Errorf("speak JetStream: %w", err)
	}
	return l, nil
}

// saturate keeps the connection's messages in flight.
func (l *natsLane) saturate(running context.Context, i int) {
	subjects := l.run.subjectsOf(i)
	body := make([]byte, l.run.body)
	_, _ = rand.Read(body) // it never fails
	for n := 0; ; n++ {
		select {
		case l.slots <- struct{}{}:
		case <-running.Done():
			return
		}
		if running.Err() != nil {
			<-l.slots
			return
		}
		m := &nats.Msg{Subject: subjects[n%len(subjects)], Data: body}
		l.mu.Lock()
		l.due[m] = time.Now()
		l.mu.Unlock()
		if _, err := l.js.PublishMsgAsync(m); err != nil {
			l.onResponse(m, err)
		}
	}
}

// subjectsOf returns the subjects that a connection sends to. Connection i gets subjects i, i + connections, i + 2 ·
// connections and so on, which is how Quorate's load divides its conversations. The subjects of each connection are
// spread over all streams.
func (r *natsLoadRun) subjectsOf(connection int) []string {
	var subjects []string
	for s := connection; s < max(r.subjects, r.connections); s += r.connections {
		stream := (s/r.connections + connection) % r.streams
		subjects = append(subjects, fmt.Sprintf("bench.%d.%d", stream, s))
	}
	return subjects
}

func (r *natsLoadRun) measured(t time.Time) bool { return !t.Before(r.from) && t.Before(r.until) }

// onResponse counts a response by the same rules as Quorate's bench.
func (l *natsLane) onResponse(m *nats.Msg, err error) {
	now := time.Now()
	l.mu.Lock()
	due := l.due[m]
	delete(l.due, m)
	if err == nil && l.run.measured(now) {
		l.completed++
	}
	switch {
	case !l.run.measured(due):
	case err != nil:
		l.errors++
		if l.firstError == nil {
			l.firstError = err
		}
	default:
		l.latencies = append(l.latencies, now.Sub(due))
	}
	l.mu.Unlock()
	<-l.slots
}

// drain waits for the outstanding responses. Those that do not arrive count as errors.
func (l *natsLane) drain() {
	timeout := time.NewTimer(drainTimeout)
	defer timeout.Stop()
	for range cap(l.slots) {
		select {
		case l.slots <- struct{}{}:
		case <-timeout.C:
			l.mu.Lock()
			l.errors += len(l.due)
			l.firstError = errors.Join(l.firstError, context.DeadlineExceeded)
			l.mu.Unlock()
			return
		}
	}
}

func (r *natsLoadRun) report(lanes []*natsLane, progress io.Writer) loadReport {
	rep := loadReport{Seconds: r.duration.Seconds()}
	var all []time.Duration
	completed := 0
	for _, l := range lanes {
		l.mu.Lock()
		completed += l.completed
		all = append(all, l.latencies...)
		rep.Errors += l.errors
		if l.firstError != nil {
			fmt.Fprintf(progress, "%d messages failed, the first: %v\n", l.errors, l.firstError)
		}
		l.mu.Unlock()
	}
	slices.Sort(all)
	rep.Messages = len(all)
	rep.Completed = float64(completed) / rep.Seconds
	rep.Latency = latency{P50: quantile(all, 0.5), P99: quantile(all, 0.99), P999: quantile(all, 0.999), Max: quantile(all, 1)}
	return rep
}

// quantile returns a quantile of sorted latencies, in milliseconds, by the same rule as Quorate's bench.
func quantile(sorted []time.Duration, part float64) float64 {
	if len(sorted) == 0 {
		return 0
	}
	i := min(int(part*float64(len(sorted))), len(sorted)-1)
	return float64(sorted[i].Microseconds()) / 1000
}
