package main

import (
	"slices"
	"testing"
)

// TestSearchIgnoresOneOutlier makes each trial in turn give the wrong result.
func TestSearchIgnoresOneOutlier(t *testing.T) {
	for _, c := range []struct{ fast, slow, most int }{{0, 0, 6}, {0, 315, 13}, {560, 710, 14}, {1600, 2240, 17}, {90_000, 90_000, 20}} {
		for outlier := -1; outlier < c.most; outlier++ {
			var s chatSystem
			err := s.search(func(rate int) (trial, error) {
				one := trial{Rate: rate}
				if rate > c.slow {
					one.Failed = "falls behind"
				} else if rate > c.fast {
					one.MarkP99 = 500
				}
				if len(s.Trials) == outlier {
					if one = (trial{Rate: rate}); rate <= c.fast {
						one.P99 = 2000
					}
				}
				return one, nil
			})
			if err != nil || s.Highest100ms != c.fast || s.Highest1s != c.slow {
				t.Errorf("%v, outlier %d: found %d and %d: %v", c, outlier, s.Highest100ms, s.Highest1s, err)
			}
			if outlier < 0 && len(s.Trials) > c.most {
				t.Errorf("%v: %d trials", c, len(s.Trials))
			}
		}
	}
}

func TestEarlierRatesOnlyShortenTheSearch(t *testing.T) {
	trials := func(fast, slow int) int {
		s := chatSystem{Name: "a"}
		s.expect(&chatResult{Systems: []*chatSystem{{Name: "a", Highest100ms: fast, Highest1s: slow}, {Name: "b"}}})
		err := s.search(func(rate int) (trial, error) { return trial{Rate: rate, P99: float64(rate - 900)}, nil })
		if err != nil || s.Highest100ms != 1000 || s.Highest1s != 1800 {
			t.Errorf("from %d and %d: found %d and %d: %v", fast, slow, s.Highest100ms, s.Highest1s, err)
		}
		return len(s.Trials)
	}
	for _, rate := range searchRates() {
		trials(rate, rate)
	}
	if with, without := trials(1120, 2240), trials(0, 0); with >= without {
		t.Errorf("%d trials, and %d without earlier rates", with, without)
	}
}

func TestBaseFiguresAreMedians(t *testing.T) {
	var s chatSystem
	err := s.search(func(rate int) (trial, error) {
		n := len(s.Trials) % 3
		return trial{Rate: rate, P50: []float64{9, 1, 4}[n], Queries: []float64{2, 1, 7}[n]}, nil
	})
	if got := []float64{s.Base.P50, s.Base.Queries}; err != nil || !slices.Equal(got, []float64{4, 2}) {
		t.Errorf("%v, %v", got, err)
	}
}
