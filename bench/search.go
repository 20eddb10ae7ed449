package bench

import (
	"context"
	"fmt"
	"io"
	"math"
	"text/tabwriter"
	"time"
)

// Search finds the highest sustained rate. It raises the rate by 50 % until one is too high. It then bisects until the
// sustained and the failed rate are within 5 % of each other. A step fails if its p99 exceeds the limit, if less than
// 98 % of the offered requests complete in time, or if any request fails.
//
// One stall can fail a step at any rate. So a rate is too high only if two of three steps fail, and the result must
// pass in two of three. Other rates that pass at once are not repeated.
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
	searchMajority     = 2 // of three steps
	searchMaxSteps     = 60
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

// run searches, and returns the figures of the highest sustained rate.
func (s *Search) run(ctx context.Context, t Target, measure func(context.Context, Load) Figures) (best Figures, steps []Step, err error) {
	sustained := map[float64]Figures{}
	highest, steps, err := s.find(ctx, t, func(ctx context.Context, l Load) Step {
		f := measure(ctx, l)
		why := s.judge(&f)
		if why == "" && ctx.Err() == nil {
			sustained[l.Rate] = f
		}
		return Step{Offered: l.Rate, Completed: f.Completed, Latency: f.Latency, Why: why}
	})
	return sustained[highest], steps, err
}

// find runs the steps of a search, and returns the highest sustained rate, or 0.
func (s *Search) find(ctx context.Context, t Target, take func(context.Context, Load) Step) (highest float64, steps []Step, _ error) {
	tried := searchTally{}
	for rate := s.From; len(steps) < searchMaxSteps && rate >= 1; rate = tried.next(rate) {
		step := take(ctx, s.load(rate))
		if ctx.Err() != nil {
			break
		}
		steps = append(steps, step)
		tried.add(rate, step.Why == "")
		t.progressf("%6.0f/s offered, %6.0f/s completed, p99 %.1f ms  %s", rate, step.Completed, step.shown().P99, step.Why)
	}
	highest, _ = tried.bounds()
	return highest, steps, ctx.Err()
}

// searchTally counts the steps that passed and failed at each rate.
type searchTally map[float64]struct{ passed, failed int }

func (t searchTally) add(rate float64, passed bool) {
	n := t[rate]
	if passed {
		n.passed++
	} else {
		n.failed++
	}
	t[rate] = n
}

// bounds returns the highest rate at which most steps passed, or 0, and the lowest that is too high, or infinity.
func (t searchTally) bounds() (good, bad float64) {
	bad = math.Inf(1)
	for rate, n := range t {
		if n.passed > n.failed {
			good = max(good, rate)
		} else if n.failed >= searchMajority {
			bad = min(bad, rate)
		}
	}
	return good, bad
}

// next returns the rate of the step after one at the given rate, or 0 if the search is finished.
func (t searchTally) next(last float64) float64 {
	switch good, bad := t.bounds(); {
	case last != good && last != bad: // one failure decides nothing
		return last
	case math.IsInf(bad, 1):
		return good * searchGrowth
	case good == 0:
		return bad / (searchGrowth * searchGrowth)
	case bad/good > searchPrecision:
		return (good + bad) / 2
	case t[good].passed < searchMajority:
		return good
	default:
		return 0
	}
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
	result := fmt.Sprintf("sustained: %.0f/s. At that rate:", best)
	if best == 0 {
		result = "No rate was sustained."
	}
	_, err := fmt.Fprintf(w, "\n%s\n\n", result)
	return err
}
