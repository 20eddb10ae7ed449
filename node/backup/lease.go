package backup

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/mutant"
)

// A backup in progress relies on chunks that no manifest names yet, so no prune may run meanwhile. Each side writes its
// lease first, and then checks for the other's. If both begin at once, both stop.
const (
	createLeaseDir = "running/create"
	pruneLeaseDir  = "running/prune"
	// renewInterval is how often a lease is rewritten.
	renewInterval = time.Minute
	// leaseTTL is how far a lease's timestamp may be from now, in either direction, before the lease is expired.
	leaseTTL = 5 * renewInterval
)

// ErrBusy reports that another process holds a conflicting lease on the archive.
var ErrBusy = errors.New("another process is writing or deleting backups there, or was in the last five minutes")

var errLeaseLost = errors.New("another process took this one for dead, and may have changed the backups meanwhile: check the clocks of the machines that use this location, and try again")

// lease is a file that marks this process as active in the location. A process with a different clock may consider it
// expired. That process deletes the file before it changes anything else, which [lease.check] detects.
type lease struct {
	location Place
	name     string
	release  func()
}

func (l *lease) check(ctx context.Context) error {
	if mutant.On(mutant.BackupOutlivesLease) {
		return nil
	}
	_, err := l.location.Get(ctx, l.name)
	if errors.Is(err, fs.ErrNotExist) {
		return errLeaseLost
	}
	return err
}

// acquire takes a lease of one kind, unless there is one of the other kind.
func (a *Archive) acquire(ctx context.Context, own, other string) (*lease, error) {
	l := &lease{location: a.location, name: own + "/" + rand.Text()}
	write := func() error { return a.location.Put(ctx, l.name, []byte(a.opts.Wall().UTC().Format(idLayout))) }
	if err := write(); err != nil {
		return nil, fmt.Errorf("write %s: %w", l.name, err)
	}
	working, stop := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for clock.Sleep(working, renewInterval) == nil {
			if l.check(working) == nil {
				_ = write() // if the location is unwritable, the backup or prune fails too
			}
		}
	})
	l.release = func() {
		stop()
		renewing.Wait()
		_ = a.location.Delete(context.WithoutCancel(ctx), l.name) // otherwise it expires
	}
	expired, err := a.expiredLeases(ctx, other)
	for _, name := range expired {
		if failed := a.location.Delete(ctx, name); !errors.Is(failed, fs.ErrNotExist) {
			err = errors.Join(err, failed)
		}
	}
	if err != nil {
		l.release()
		return nil, err
	}
	return l, nil
}

// Writes reports whether a backup is in progress in the location.
func (a *Archive) Writes(ctx context.Context) bool {
	_, err := a.expiredLeases(ctx, createLeaseDir)
	return errors.Is(err, ErrBusy)
}

// expiredLeases returns the leases of a kind, or [ErrBusy] if one has not expired.
func (a *Archive) expiredLeases(ctx context.Context, kind string) (expired []string, _ error) {
	names, err := a.location.List(ctx, kind)
	for _, name := range names {
		text, err := a.location.Get(ctx, name)
		switch {
		case errors.Is(err, fs.ErrNotExist), strings.HasSuffix(name, tempSuffix):
		case err != nil:
			return nil, err
		case a.opts.Wall().Sub(TimeOf(string(text))).Abs() < leaseTTL:
			return nil, ErrBusy
		default:
			expired = append(expired, name)
		}
	}
	return expired, err
}

// CheckWritable writes a small file to the location, and deletes it.
func (a *Archive) CheckWritable(ctx context.Context) error {
	name := "running/check/" + rand.Text()
	if err := a.location.Put(ctx, name, []byte(name)); err != nil {
		return err
	}
	return a.location.Delete(ctx, name)
}
