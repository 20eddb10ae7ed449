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

// A backup in progress relies on chunks that no manifest names yet, so nobody may delete meanwhile. Each
// side writes its lease first and then looks for the other's: two that begin at once both stop.
const (
	writing  = "running/create"
	deleting = "running/prune"
	// renewEvery is how often a lease is written again.
	renewEvery = time.Minute
	// leaseLife is how far from now, in either direction, the time of a lease may be.
	leaseLife = 5 * renewEvery
)

// ErrBusy is the cause when somebody else is at work in the archive.
var ErrBusy = errors.New("another process is writing or deleting backups there, or was in the last five minutes")

var errLeaseLost = errors.New("another process took this one for dead, and may have changed the backups meanwhile: check the clocks of the machines that use this location, and try again")

// lease is a file that says that this process is at work. A process with another clock may take it
// for expired. It then deletes the file before anything else, which [lease.check] notices.
type lease struct {
	place   Place
	name    string
	release func()
}

func (l *lease) check(ctx context.Context) error {
	if mutant.On(mutant.BackupOutlivesLease) {
		return nil
	}
	_, err := l.place.Get(ctx, l.name)
	if errors.Is(err, fs.ErrNotExist) {
		return errLeaseLost
	}
	return err
}

// acquire takes a lease of one kind, unless there is one of the other kind.
func (a *Archive) acquire(ctx context.Context, own, other string) (*lease, error) {
	l := &lease{place: a.place, name: own + "/" + rand.Text()}
	write := func() error { return a.place.Put(ctx, l.name, []byte(a.opts.Wall().UTC().Format(idLayout))) }
	if err := write(); err != nil {
		return nil, fmt.Errorf("write %s: %w", l.name, err)
	}
	working, stop := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for clock.Sleep(working, renewEvery) == nil {
			if l.check(working) == nil {
				_ = write() // the work itself fails then
			}
		}
	})
	l.release = func() {
		stop()
		renewing.Wait()
		_ = a.place.Delete(context.WithoutCancel(ctx), l.name) // otherwise it expires
	}
	expired, err := a.expiredLeases(ctx, other)
	for _, name := range expired {
		if failed := a.place.Delete(ctx, name); !errors.Is(failed, fs.ErrNotExist) {
			err = errors.Join(err, failed)
		}
	}
	if err != nil {
		l.release()
		return nil, err
	}
	return l, nil
}

// Writes tells whether somebody is making a backup.
func (a *Archive) Writes(ctx context.Context) bool {
	_, err := a.expiredLeases(ctx, writing)
	return errors.Is(err, ErrBusy)
}

// expiredLeases returns the leases of a kind, or [ErrBusy] if one has not expired.
func (a *Archive) expiredLeases(ctx context.Context, kind string) (expired []string, _ error) {
	names, err := a.place.List(ctx, kind)
	for _, name := range names {
		text, err := a.place.Get(ctx, name)
		switch {
		case errors.Is(err, fs.ErrNotExist), strings.HasSuffix(name, unfinished):
		case err != nil:
			return nil, err
		case a.opts.Wall().Sub(TimeOf(string(text))).Abs() < leaseLife:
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
	if err := a.place.Put(ctx, name, []byte(name)); err != nil {
		return err
	}
	return a.place.Delete(ctx, name)
}
