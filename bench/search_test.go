package bench

import (
	"context"
	"strings"
	"testing"
	"time"
)

// TestSearch: the highest rate that is sustained is found, from below and from
// above, whatever ends it.
func TestSearch(t *testing.T) {
	const capacity = 7300.0
	slow := func(f *Figures) { f.Latency.P99 = 101 }
	for name, over := range map[string]func(*Figures){
		"late":        slow,
		"not in time": func(f *Figures) { f.Completed = 0.97 * f.Offered },
		"errors":      func(f *Figures) { f.Errors = 1 },
		"limit":       func(f *Figures) { f.OverLimit = 1 },
	} {
		for _, from := range []float64{1, 1000, 7299, 100_000} {
			s := Search{From: from, P99: 100 * time.Millisecond}
			best, steps, err := s.run(t.Context(), Target{}, func(_ context.Context, l Load) Figures {
				f := Figures{Offered: l.Rate, Completed: l.Rate, Latency: Percentiles{P99: 5}}
				if l.Rate > capacity {
					over(&f)
				}
				return f
			})
			if err != nil || best.Offered > capacity || best.Offered < capacity/searchPrecision || len(steps) > searchMaxSteps {
				t.Errorf("%s, from %v: %v after %d steps, %v", name, from, best.Offered, len(steps), err)
			}
		}
	}

	s := Search{From: 1000, P99: 100 * time.Millisecond}
	_, steps, err := s.run(t.Context(), Target{}, func(_ context.Context, l Load) Figures {
		f := Figures{Offered: l.Rate}
		slow(&f)
		return f
	})
	r := IngestReport{Steps: steps}
	if err != nil || len(steps) == 0 || r.Failure() == nil {
		t.Errorf("of a cluster that sustains nothing: %d steps, %v, %v", len(steps), err, r.Failure())
	}
}

// TestSearchSurvivesOneOddStep: whichever step stalls, or passes by luck, the result is the same.
func TestSearchSurvivesOneOddStep(t *testing.T) {
	const capacity = 7300.0
	for _, from := range []float64{1000, 20_000} {
		for odd, taken := 0, 1; odd < taken; odd++ {
			s := Search{From: from, P99: 100 * time.Millisecond}
			taken = 0
			best, steps, err := s.run(t.Context(), Target{}, func(_ context.Context, l Load) Figures {
				f := Figures{Offered: l.Rate, Completed: l.Rate}
				if (l.Rate > capacity) != (taken == odd) {
					f.Latency.P99 = 101
				}
				taken++
				return f
			})
			if err != nil || best.Offered > capacity || best.Offered < capacity/searchPrecision || best.Latency.P99 > 100 || len(steps) >= searchMaxSteps {
				t.Errorf("from %v, with an odd step %d: %+v after %d steps, %v", from, odd, best, len(steps), err)
			}
		}
	}
}

func TestSearchWithoutASustainedRate(t *testing.T) {
	var out strings.Builder
	if err := printSteps(&out, []Step{{Offered: 2, Why: "p99 above 1ms"}}, 0); err != nil || !strings.HasSuffix(out.String(), "No rate was sustained.\n\n") {
		t.Errorf("printed %q, error %v", &out, err)
	}
}
