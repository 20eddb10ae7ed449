//go:build e2e

package e2e

import (
	"fmt"
	"strings"
)

// shardFigure is one measurement. It has at most one of the two targets.
type shardFigure struct {
	name, unit string
	value      float64

	growth     float64 // the value at the last size is at most so many times that at the first
	base, most float64 // at the last size, the value is at most so many times the base
}

func (f shardFigure) String() string {
	number := func(v float64) string {
		if v >= 100 || f.unit == "" {
			return fmt.Sprintf("%.0f", v)
		}
		return fmt.Sprintf("%.3g", v)
	}
	if f.base > 0 {
		return fmt.Sprintf("%s / %s %s", number(f.value), number(f.base), f.unit)
	}
	return strings.TrimSpace(number(f.value) + " " + f.unit)
}

type shardFigures struct {
	gb  float64
	all []shardFigure
}

func (s *shardFigures) add(f shardFigure) { s.all = append(s.all, f) }

// shardReport has the same figures for each size.
type shardReport []*shardFigures

func (r shardReport) markdown() (table string, missed []string) {
	table = "| Measure |"
	for _, size := range r {
		table += fmt.Sprintf(" %v GB |", size.gb)
	}
	table += " Ratio | Target |\n|---|" + strings.Repeat("--:|", len(r)+2) + "\n"
	for i, last := range r[len(r)-1].all {
		table += "| " + last.name + " |"
		for _, size := range r {
			table += fmt.Sprintf(" %v |", size.all[i])
		}
		ratio, target := last.value/last.base, last.most
		if last.growth > 0 && len(r) > 1 {
			ratio, target = last.value/r[0].all[i].value, last.growth
		}
		switch {
		case target == 0:
			table += " | |\n"
		case ratio > target:
			table += fmt.Sprintf(" %.2f | ≤ %v, **missed** |\n", ratio, target)
			missed = append(missed, last.name)
		default:
			table += fmt.Sprintf(" %.2f | ≤ %v |\n", ratio, target)
		}
	}
	return table, missed
}
