package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

const (
	drainTimeout    = 5 * time.Second  // how long after a trial a message may arrive before it counts as missing
	recoveryTimeout = 45 * time.Second // how much longer the server then has to clear its backlog
	never           = time.Hour        // the latency recorded for an event that never happened
)

// trial is the load at one rate.
type trial struct {
	rate             int
	warmup, duration time.Duration
}

// result is what the users saw. A delivery is timed from when the message was due, and a read mark from the delivery.
type result struct {
	Rate      int     `json:"offered_per_s"`
	Delivered float64 `json:"delivered_per_s"`
	P50       float64 `json:"p50_ms"`
	P99       float64 `json:"p99_ms"`
	MarkP99   float64 `json:"mark_p99_ms"`
	Failed    string  `json:"failed,omitempty"` // why the rate was not sustained, regardless of the latencies
	Stuck     bool    `json:"stuck,omitempty"`  // the server did not recover, so another trial needs a new setup
}

func (t trial) run(ctx context.Context, w *workload, send func(context.Context, *message), emit func(any) error) error {
	var sending sync.WaitGroup
	defer sending.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	messages := w.randomMessages(int(float64(t.rate) * (t.warmup + t.duration).Seconds()))
	start := time.Now()
	for i, m := range messages {
		m.due = start.Add(time.Duration(i) * time.Second / time.Duration(t.rate))
	}
	sending.Go(func() {
		for _, m := range messages {
			time.Sleep(time.Until(m.due))
			sending.Go(func() { send(ctx, m) })
		}
	})
	from := start.Add(t.warmup)
	time.Sleep(time.Until(from))
	err := emit("start")
	time.Sleep(time.Until(from.Add(t.duration)))
	err = errors.Join(err, emit("end"))

	await(messages, drainTimeout)
	r := t.evaluate(messages, from)
	if first := w.failure.Load(); first != nil {
		r.Failed = (*first).Error()
	}
	r.Stuck = !await(messages, recoveryTimeout) || w.userLost.Load()
	w.failure.Store(nil) // errors from the backlog must not fail the next trial
	return errors.Join(err, emit(r))
}

// await reports whether all messages finished or failed in time.
func await(messages []*message, timeout time.Duration) bool {
	deadline := time.Now().Add(timeout)
	for _, m := range messages {
		for m.unfinished() && !m.failed.Load() {
			if !time.Now().Before(deadline) {
				return false
			}
			time.Sleep(50 * time.Millisecond)
		}
	}
	return true
}

// evaluate times the messages that were due after the warm-up. A loss counts during the warm-up too.
func (t trial) evaluate(messages []*message, from time.Time) result {
	var deliveries, marks latencies
	var delivered, unfinished int
	for _, m := range messages {
		if m.unfinished() {
			unfinished++
		}
		arrived := m.arrived.Load()
		if arrived != nil && !arrived.Before(from) && arrived.Sub(from) < t.duration {
			delivered++
		}
		if m.due.Before(from) {
			continue
		}
		deliveries.add(m.due, arrived)
		if m.mark && arrived != nil {
			marks.add(*arrived, m.marked.Load())
		}
	}
	r := result{
		Rate: t.rate, Delivered: float64(delivered) / t.duration.Seconds(),
		P50: deliveries.millis(0.5), P99: deliveries.millis(0.99), MarkP99: marks.millis(0.99),
	}
	if unfinished > 0 {
		r.Failed = fmt.Sprintf("%d messages lack their delivery, acknowledgement or read mark", unfinished)
	} else if r.Delivered < 0.95*float64(t.rate) {
		r.Failed = "falls behind"
	}
	return r
}

type latencies []time.Duration

func (l *latencies) add(from time.Time, to *time.Time) {
	if to == nil {
		*l = append(*l, never)
	} else {
		*l = append(*l, to.Sub(from))
	}
}

func (l *latencies) millis(quantile float64) float64 {
	if len(*l) == 0 {
		return 0
	}
	slices.Sort(*l)
	return float64((*l)[int(quantile*float64(len(*l)))].Microseconds()) / 1e3
}
