package bring

import (
	"bufio"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/quorate/quorate/cmd/leancloud"
	"github.com/quorate/quorate/cmd/leancloud/source"
	"github.com/quorate/quorate/node/intake"
)

// addedID names the second watermark of a ledger. No class has a space in its name.
func (l *ledger) addedID() ledgerID { return ledgerID{l.part, l.class + " added"} }

// horizon returns the times of the latest complete fetch whose rows the cluster has. A missing row that
// only an older source has was deleted in between, and is not created.
//
// One watermark cannot serve for this and for deletions. A run that only adds must keep older sources
// from bringing rows back, and must still let an older fetch delete what that run has kept.
func (l *ledger) horizon() (taken, proven int64) {
	return max(l.mark.Complete, l.added.Complete), max(l.mark.Proven, l.added.Proven)
}

// behind reports whether the sources' latest fetch is older than the horizon. Retained rows are dated
// before their loss, but come from the latest fetch.
func (l *ledger) behind() bool {
	taken, _ := l.horizon()
	return l.fetch.Taken < taken && !l.retained
}

// supersedes reports whether a later complete fetch may lack a key that a file has.
func (l *ledger) supersedes(o *source.Origin, key string) bool {
	taken, _ := l.horizon()
	return !o.Loose && !l.mark.Mixed && key != "" && millis(o.Taken) < taken && (l.behind() || !l.has(key, inFetch))
}

// advanceHorizon records a complete fetch whose deletions the run does not carry out. A fetch that has
// found a loss, or has not been judged yet, says nothing about the rows that it lacks.
func (r *run) advanceHorizon(ctx context.Context, l *ledger) error {
	if l.fetch.Proven == 0 || r.anyManifest(func(m *leancloud.Manifest) bool { return m.Loss != nil || m.Empty || !m.Round.IsZero() }) {
		return nil
	}
	return r.advance(ctx, l.addedID(), &l.added, l.fetch)
}

// readLater reads the keys that fetches after the ledger's have added, if its directory lists them.
func (l *ledger) readLater(file *ledgerFile) error {
	if file.in.Manifest == nil || !filepath.IsLocal(file.name) {
		return nil
	}
	f, err := os.Open(filepath.Join(file.in.Path, leancloud.LaterFile(file.name)))
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) { // the latter is an archive
		return nil
	} else if err != nil {
		return err
	}
	defer f.Close()
	l.knowsLater = true
	for lines := bufio.NewReader(f); ; {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		l.add(intake.KeyOf(l.part, line), inLater)
	}
}

// mayBeLater reports whether a member that the fetch lacks may come from a later one. Memberships have
// no time, but adding one updates its owner.
func (r *run) mayBeLater(l, owners *ledger, owner string) bool {
	if l.knowsLater || l.fetch.Taken >= l.mark.Latest || !owners.has(owner, updatedLater) {
		return false
	}
	if r.reported.addNew("later " + l.name) {
		r.report.Notes = append(r.report.Notes, Note{File: l.name, Text: "it removes no member from an object that a later fetch has changed: use --as-of with the later directory"})
	}
	return true
}
