package main

import "slices"

// The rates that a search tries, in messages a second.
const (
	lowestRate = 100
	baseRate   = 200 // the first rate, at which latencies and costs are compared
)

// searchRates returns round numbers that are about 12 % apart.
func searchRates() (all []int) {
	for _, scale := range []int{1, 10, 100} {
		for _, n := range []int{lowestRate, 112, 125, 140, 160, 180, baseRate, 224, 250, 280, 315, 355, 400, 450, 500, 560, 630, 710, 800, 900} {
			all = append(all, n*scale)
		}
	}
	return all
}

// highestRate returns the highest rate that is sustained within a bound for the p99, or 0. If next is not 0, the search
// is not finished, and needs a trial at that rate.
//
// Single trials locate the limit. Then the rate below it must pass in two of three trials, and the rate above it must
// fail in two of three. The median of three trials therefore decides, without three complete searches. The expected
// rate, if not 0, only speeds up the search.
func highestRate(trials []trial, p99 float64, expected int) (highest, next int) {
	const majority = rounds/2 + 1
	all := searchRates()
	held, failed := make([]int, len(all)), make([]int, len(all))
	for _, t := range trials {
		if i := slices.Index(all, t.Rate); t.sustained(p99) {
			held[i]++
		} else {
			failed[i]++
		}
	}
	good, bad := len(all)-1, len(all)
	for ; good >= 0 && held[good] <= failed[good]; good-- {
		if failed[good] > 0 {
			bad = good
		}
	}
	if good >= 0 {
		highest = all[good]
	}
	unsure := bad < len(all) && failed[bad] < majority
	switch {
	case unsure && (held[bad] > 0 || bad == good+1):
		next = all[bad]
	case bad > good+1:
		next = all[between(good, bad, slices.Index(all, expected))]
	case good >= 0 && held[good] < majority:
		next = highest
	}
	return highest, next
}

// between chooses the next rate to try. Its arguments and its result are indexes into searchRates. It approaches the
// limit from below in bounded steps, because a deep overload leaves a backlog that takes long to clear.
func between(good, bad, expected int) int {
	const stride, near = 4, 2
	switch start := expected - near; {
	case good < start && start < bad:
		return start
	case good <= expected:
		return min(good+near, (good+bad)/2)
	default:
		return min(good+stride, (good+bad)/2)
	}
}
