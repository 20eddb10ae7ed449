package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/cmd/internal/plural"
	"github.com/quorate/quorate/cmd/leancloud"
	"github.com/quorate/quorate/cmd/leancloud/bring"
)

func isFetched(path string) bool {
	_, err := os.Stat(filepath.Join(path, "manifest.json"))
	return err == nil
}

// newViewDir makes a temporary directory inside a fetched one, where a view can link the files: the
// system's is often small, or in memory. That one serves only if dir is read-only.
func newViewDir(dir string) (into string, remove func() error, err error) {
	views := filepath.Join(dir, "earlier", "views")
	_ = os.MkdirAll(views, 0o700) // Open tells whether it exists
	lock, err := os.Open(views)
	if err == nil {
		if syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil { // only killed imports have views
			names, _ := lock.Readdirnames(0)
			for _, name := range names {
				_ = os.RemoveAll(filepath.Join(views, name)) // the next import tries again
			}
		}
		if err = syscall.Flock(int(lock.Fd()), syscall.LOCK_SH); err == nil {
			into, err = os.MkdirTemp(views, "")
		}
		if err == nil {
			return into, func() error { return errors.Join(os.RemoveAll(into), lock.Close()) }, nil
		}
		_ = lock.Close() // only read
	}
	if into, err = os.MkdirTemp("", "quorate-import-"); err != nil {
		return "", nil, fmt.Errorf("%w: set TMPDIR to a directory with room for a copy of %s", err, dir)
	}
	return into, func() error { return os.RemoveAll(into) }, nil
}

// importViews imports with each fetched directory replaced by a view, which build writes into a temporary
// directory. The report is nil if build has made none.
func importViews(ctx context.Context, o bring.Options, build func(dir, into string) (bool, error)) (_ *bring.Report, err error) {
	named := o.Paths
	o.Paths = slices.Clone(named)
	for i, dir := range named {
		if !isFetched(dir) {
			continue
		}
		into, remove, failure := newViewDir(dir)
		if failure != nil {
			return nil, failure
		}
		defer func() { err = errors.Join(err, remove()) }()
		if built, failure := build(dir, into); failure != nil {
			return nil, failure
		} else if built {
			say := o.Say
			o.Paths[i], o.Say = into, func(format string, args ...any) {
				say("%s", strings.ReplaceAll(fmt.Sprintf(format, args...), into, dir))
			}
		}
	}
	if slices.Equal(o.Paths, named) {
		return nil, nil
	}
	report, err := bring.In(ctx, o)
	if report != nil {
		report.Paths = named
	}
	return report, err
}

// importAsOf imports the fetched directories as they were at a time.
func importAsOf(ctx context.Context, o bring.Options, text string) (*bring.Report, error) {
	at, ok := parsePastTime(text)
	if printed, err := time.ParseInLocation(asOfLayout, text, time.Local); err == nil && asOf(printed) == text {
		at, ok = printed, true
	}
	if !ok {
		return nil, misused(`--as-of is %q, expected a time such as "2027-01-11 09:00:00" or 2027-01-11T01:00:00Z, or an age such as 2h`, text)
	}
	if !slices.ContainsFunc(o.Paths, isFetched) {
		return nil, misused(`--as-of needs a directory that "quorate leancloud fetch" has written`)
	}
	return importViews(ctx, o, func(dir, into string) (bool, error) {
		fetched, err := leancloud.AsOf(dir, at, into)
		if err == nil {
			o.Say("%s is read as it was after the fetch of %s", dir, asOf(fetched))
		}
		return true, err
	})
}

// importRetained adds the rows that a fetched directory had before an unconfirmed loss. Without it a
// new cluster, which has nothing to lose, would take an emptied source as it is.
func importRetained(ctx context.Context, o bring.Options, dir string) error {
	if !leancloud.MayRetain(dir) {
		return nil
	}
	o.AddOnly, o.Restore, o.Left = true, false, nil
	// Other sources may have the rules of the rows. Expired conversations need none, and their view lacks
	// the rules that the other sources need.
	fetches, lost, _ := leancloud.History(dir)
	if lost != nil {
		o.Paths = withOtherSources(dir, o.Paths)
	} else {
		o.Paths, o.Reading.Classes = []string{dir}, nil
	}
	report, err := importViews(ctx, o, leancloud.Retained)
	if err != nil {
		return fmt.Errorf("import the rows that the source has lost: %w", err)
	}
	if report == nil {
		return nil
	}
	var added int64
	for _, name := range slices.Sorted(maps.Keys(report.Parts)) {
		added += report.Parts[name].Added
		for _, why := range report.Parts[name].Reasons {
			if !why.Taken && !why.Gone {
				o.Say("Rejected in an earlier fetch's %s (%s): %s", filepath.Base(name), plural.Of(why.Count, "line", "lines"), oneLine(why.Text))
			}
		}
	}
	if added > 0 {
		verb := map[bool]string{true: "add", false: "would add"}[o.Mode == bring.Take]
		o.Say("The source has lost rows that earlier fetches had, so those fetches come first. They %s %s.", verb, plural.Of(added, "line", "lines"))
	}
	if dropped := droppedBefore(fetches, lost); added > 0 && dropped != "" {
		o.Say(`What was deleted before the loss stays deleted: %s. If the loss began earlier, choose a time from "quorate leancloud history %s", `+
			"and import with --as-of TIME --restore-deleted.", dropped, dir)
	}
	return nil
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

// importLastGood applies the edits and deletions from before a directory's loss. In a cluster that has
// missed them, they would otherwise wait with the loss, and a deleted account could still sign in.
func importLastGood(ctx context.Context, o bring.Options, dir string, lost *leancloud.Loss) error {
	if lost == nil || o.Restore {
		return nil
	}
	if o.AddOnly || o.Mode != bring.Take {
		o.Say("To import only the edits and deletions from before the loss, run: %s", lastGoodCommand(lost, dir))
		return nil
	}
	o.Paths = withOtherSources(dir, o.Paths)
	o.UpdateOnly, o.ConfirmDeletions, o.Upload = true, 0, nil
	if left := o.Left; left != nil {
		o.Left = func(r bring.Remark) {
			if r.Line == 0 { // a deletion; the next run repeats the remarks about lines
				left(r)
			}
		}
	}
	report, err := importViews(ctx, o, func(dir, into string) (bool, error) {
		_, err := leancloud.AsOf(dir, lost.Before, into)
		return true, err
	})
	if report != nil {
		for _, line := range append(listLines("deleted before the loss", report.Deleted), importConflicts(report)...) {
			o.Say("%s", oneLine(line))
		}
		if report.Unconfirmed()+report.Lockouts.Count > 0 {
			o.Say("Some changes from before the loss need confirmation. To see only those, run: %s", lastGoodCommand(lost, dir))
		}
	}
	if err != nil {
		return fmt.Errorf("import the last fetch before the loss: %w", err)
	}
	return nil
}

// withOtherSources returns a fetched directory, and those of some paths that are none.
func withOtherSources(dir string, paths []string) []string {
	return append([]string{dir}, slices.DeleteFunc(slices.Clone(paths), isFetched)...)
}

// importLatest imports the sources as they are. A confirmation covers the fetched directories too,
// unless their app is emptied: one mistake must not make the only backup import as empty.
func importLatest(ctx context.Context, o bring.Options) (*bring.Report, error) {
	dirs := slices.DeleteFunc(slices.Clone(o.Paths), func(path string) bool { return !isFetched(path) })
	var failure error
	seen := map[string]*leancloud.Loss{} // before the import, during which follow may find more
	for i := 0; i < len(dirs) && o.Mode != bring.Verify; i++ {
		_, seen[dirs[i]], _ = leancloud.History(dirs[i]) // without it, no loss is confirmed
		err := importRetained(ctx, o, dirs[i])
		if err == nil {
			err = importLastGood(ctx, o, dirs[i], seen[dirs[i]])
		}
		failure = errors.Join(failure, err)
	}
	o.AddOnly = o.AddOnly || failure != nil // a damaged history does not keep new rows out
	report, err := bring.In(ctx, o)
	if err = cmp.Or(err, failure); err != nil || o.Mode != bring.Take || o.ConfirmDeletions == 0 || o.Restore || report.Unconfirmed() > 0 {
		return report, err
	}
	for _, dir := range dirs {
		if lost := seen[dir]; lost != nil && lost.Emptied {
			o.Say(`%s still keeps the lost rows for other clusters, and further losses in their classes wait, until you run "quorate leancloud confirm %[1]s".`, dir)
		} else if err := leancloud.Confirm(dir, lost); err != nil {
			o.Say("The confirmation is not recorded in %s: %v", dir, err)
		}
	}
	return report, nil
}
