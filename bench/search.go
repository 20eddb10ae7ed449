package bench

import (
	"context"
	"fmt"
	"io"
	"math"
	"text/tabwriter"
	"time"
)

// Search finds the highest sustained rate. It raises the rate by 50 % until a step fails. It then bisects until the
// sustained and the failed rate are within 5 % of each other. A step fails if its p99 exceeds the limit, if less than
// 98 % of the offered requests complete in time, or if any request fails.
type Search struct {
	From     float64       // the first rate, in requests a second
	P99      time.Duration // the latency limit
	Limit    int           // the maximum number of requests in flight
	Warmup   time.Duration // for each step
	Duration time.Duration // for each step
}

// The parameters of a search; see [Search].
const (
	searchMinCompleted = 0.98
	searchGrowth       = 1.5
	searchPrecision    = 1.05
	searchMaxSteps     = 30
)

func (s *Search) check(c *checks) {
	s.load(s.From).check(c)
	c.that(s.From >= 1, "a search from %v a second, expected 1 or more", s.From)
	c.that(s.P99 > 0, "a limit of %v for the p99, expected more than 0", s.P99)
}

func (s *Search) load(rate float64) Load {
	return Load{Rate: rate, Limit: s.Limit, Warmup: s.Warmup, Duration: s.Duration}
}

// Step is one step of a search.
type Step struct {
	Offered   float64      `json:"offered_per_s"`
	Completed float64      `json:"completed_per_s"`
	Latency   Percentiles  `json:"latency_ms"`
	Delivery  *Percentiles `json:"delivery_ms,omitempty"` // set only by [Chat]
	Why       string       `json:"failed,omitempty"`      // why the step failed; empty if its rate was sustained
}

// shown returns the latencies to print: those of deliveries if the step has them, and otherwise those of requests.
func (s *Step) shown() Percentiles {
	if s.Delivery != nil {
		return *s.Delivery
	}
	return s.Latency
}

// run searches, and returns the figures of the best step.
func (s *Search) run(ctx context.Context, t Target, measure func(context.Context, Load) Figures) (best Figures, steps []Step, err error) {
	steps, err = s.find(ctx, t, func(ctx context.Context, l Load) Step {
		f := measure(ctx, l)
		why := s.judge(&f)
		if why == "" && ctx.Err() == nil {
			best = f
		}
		return Step{Offered: l.Rate, Completed: f.Completed, Latency: f.Latency, Why: why}
	})
	return best, steps, err
}

// find runs the steps of a search. The last sustained step has the highest sustained rate.
func (s *Search) find(ctx context.Context, t Target, take func(context.Context, Load) Step) (steps []Step, _ error) {
	good, bad := 0.0, math.Inf(1)
	for rate := s.From; len(steps) < searchMaxSteps && rate >= 1; {
		step := take(ctx, s.load(rate))
		if ctx.Err() != nil {
			return steps, ctx.Err()
		}
		steps = append(steps, step)
		t.progressf("%6.0f/s offered, %6.0f/s completed, p99 %.1f ms  %s", rate, step.Completed, step.shown().P99, step.Why)
		if step.Why == "" {
			good = rate
		} else {
			bad = rate
		}
		switch {
		case math.IsInf(bad, 1):
			rate *= searchGrowth
		case good == 0:
			rate /= searchGrowth * searchGrowth
		case bad/good <= searchPrecision:
			return steps, nil
		default:
			rate = (good + bad) / 2
		}
	}
	return steps, nil
}

// judge returns why a step failed, or "" if its rate was sustained.
func (s *Search) judge(f *Figures) string {
	switch {
	case f.Errors > 0:
		return fmt.Sprintf("%d errors: %s", f.Errors, f.FirstError)
	case f.OverLimit > 0:
		return fmt.Sprintf("%d over the limit", f.OverLimit)
	case f.Completed < searchMinCompleted*f.Offered:
		return fmt.Sprintf("completed %.1f %%", 100*f.Completed/max(f.Offered, 1))
	case f.Latency.P99 > millis(s.P99):
		return fmt.Sprintf("p99 above %v", s.P99)
	}
	return ""
}

func printSteps(w io.Writer, steps []Step, best float64) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(t, "OFFERED/S\tCOMPLETED/S\tP50 MS\tP99 MS\tMAX MS\t")
	for _, s := range steps {
		why := "sustained"
		if s.Why != "" {
			why = s.Why
		}
		fmt.Fprintf(t, "%.0f\t%.0f\t%.2f\t%.2f\t%.2f\t  %s\n", s.Offered, s.Completed, s.shown().P50, s.shown().P99, s.shown().Max, why)
	}
	if err := t.Flush(); err != nil {
		return err
	}
	_, err := fmt.Fprintf(w, "\nsustained: %.0f/s. At that rate:\n\n", best)
	return err
}
