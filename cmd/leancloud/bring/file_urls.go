package bring

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/cmd/internal/plural"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/intake"
)

const maxFileHosts = 20

// applyFileURLs has the nodes apply files.url to all imported files, whether or not a source still has them.
// It comes before the rows, so that these compare equal to their objects and the guard sees no overwrite.
func (r *run) applyFileURLs(ctx context.Context) error {
	if !r.guarded { // the run has advised an upgrade already
		return nil
	}
	moved := 0
	r.report.FileHosts = nil
	err := r.eachPage(ctx, &intake.Batch{Part: intake.Objects, Class: files.Class, Op: intake.OpFileURLs, Compare: r.Mode != Take}, func(a *intake.Answer) {
		moved += a.Changed
		r.addFileHosts(a.FileHosts)
	})
	if moved > 0 {
		r.Say("%s %s a new URL under files.url.", plural.Of(moved, "imported file", "imported files"), map[bool]string{true: "got", false: "would get"}[r.Mode == Take])
	}
	if errors.Is(err, ErrFinal) {
		r.Say("warning: the URLs of imported files were not checked, which needs version 0.6.0 on all nodes: %v", err)
		return nil
	}
	return err
}

// recheckFileURLs follows the uploads. The files that were reported may have got their content, or been deleted.
func (r *run) recheckFileURLs(ctx context.Context) error {
	if r.Mode != Take || len(r.report.FileHosts) == 0 {
		return nil
	}
	return r.applyFileURLs(ctx)
}

func (r *run) addFileHosts(hosts []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.report.FileHosts, hosts))))
	r.report.FileHosts = all[:min(len(all), maxFileHosts)]
}
