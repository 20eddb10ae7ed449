package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/cmd/leancloud"
	"github.com/quorate/quorate/cmd/leancloud/bring"
)

// beforeLoss brings a cluster to a directory's state before its loss. It adds the retained rows, and
// applies the edits and deletions of the last good fetch. In a cluster that has missed those, they would
// otherwise wait with the loss, and a deleted account could still sign in.
type beforeLoss struct{ reports []*bring.Report }

func (b *beforeLoss) run(ctx context.Context, o bring.Options, dir string, lost *leancloud.Loss) error {
	if err := importRetained(ctx, o, dir); err != nil || lost == nil || lost.LastGood.IsZero() || o.Restore {
		return err
	}
	if o.AddOnly || o.Mode != bring.Take {
		o.Say("To import only the edits and deletions from before the loss, run: %s", lastGoodCommand(lost, dir))
		return nil
	}
	var deleted int64
	for _, at := range slices.CompactFunc([]time.Time{lost.Before, lost.LastGood}, time.Time.Equal) { // an earlier loss holds up the second
		report, err := updateAsOf(ctx, o, dir, at)
		if report != nil {
			b.reports, deleted = append(b.reports, report), deleted+report.Deleted.Count
		}
		if err != nil {
			return fmt.Errorf("import the last fetch before the loss: %w", err)
		}
	}
	last := b.reports[len(b.reports)-1]
	for _, line := range listLines("WARNING: wider here than before the loss", last.Lockouts) {
		o.Say("%s. To narrow them, run: %s --confirm-rules", oneLine(line), lastGoodCommand(lost, dir))
	}
	if last.Unconfirmed() > 0 {
		o.Say("Some changes up to the last good fetch need confirmation. To see only those, run: %s --dry-run", lastGoodCommand(lost, dir))
	}
	if deleted > 0 { // a retained row may need the unique value of a deleted one
		return importRetained(ctx, o, dir)
	}
	return nil
}

func updateAsOf(ctx context.Context, o bring.Options, dir string, at time.Time) (*bring.Report, error) {
	o.Paths = withOtherSources(dir, o.Paths)
	o.UpdateOnly, o.ConfirmDeletions, o.Upload = true, 0, nil
	if left := o.Left; left != nil {
		o.Left = func(r bring.Remark) {
			if r.Line == 0 || r.Conflict != nil { // a deletion has no line; other runs report on the lines
				left(r)
			}
		}
	}
	return importViews(ctx, o, func(dir, into string) (bool, error) {
		_, err := leancloud.AsOf(dir, at, into)
		return true, err
	})
}

// addTo adds the deletions and conflicts to the report of the latest fetch, which may be nil.
func (b *beforeLoss) addTo(report *bring.Report) {
	if report == nil {
		return
	}
	for _, earlier := range b.reports {
		report.Deleted.Count += earlier.Deleted.Count
		report.Deleted.First = append(report.Deleted.First, earlier.Deleted.First...)
		listed := map[string]bool{}
		for _, c := range report.Conflicts {
			listed[conflictLine(c)] = true
		}
		for _, c := range earlier.Conflicts {
			if !listed[conflictLine(c)] {
				report.Conflicts, report.ConflictCount = append(report.Conflicts, c), report.ConflictCount+1
			}
		}
	}
}

// droppedBefore counts, by class and list, the lines that fetches had dropped before a loss.
func droppedBefore(fetches []leancloud.Fetched, lost *leancloud.Loss) string {
	dropped := map[string]int64{}
	for i := 0; lost != nil && i < len(fetches) && !fetches[i].Time.After(lost.Before); i++ {
		for part, changes := range fetches[i].Changes {
			dropped[part] += changes.Dropped
		}
	}
	var counts []string
	for _, part := range slices.Sorted(maps.Keys(dropped)) {
		if dropped[part] > 0 && strings.Contains(part, "/") && part != "lists/unread" {
			counts = append(counts, fmt.Sprintf("%d in %s", dropped[part], part))
		}
	}
	return oneLine(strings.Join(counts, ", "))
}
