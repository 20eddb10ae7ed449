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
)

// Who writes a backup counts on chunks that no manifest names yet, so nobody may delete meanwhile. Each
// leaves a note first and then looks for the other's: two that begin at once both stop.
const (
	writing  = "running/create"
	deleting = "running/prune"
	// noteEvery is how often a note is written anew. After five times that, it is of a process that has died.
	noteEvery = time.Minute
)

// ErrBusy is the cause when somebody else is at work in the archive.
var ErrBusy = errors.New("another process is writing or deleting backups there, or was in the last five minutes")

// enter leaves a note until leave is called, unless there is one of the other kind.
func (a *Archive) enter(ctx context.Context, own, other string) (leave func(), _ error) {
	name := own + "/" + rand.Text()
	note := func() error { return a.place.Put(ctx, name, []byte(a.opts.Wall().UTC().Format(idLayout))) }
	if err := note(); err != nil {
		return nil, fmt.Errorf("write %s: %w", name, err)
	}
	working, stop := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for clock.Sleep(working, noteEvery) == nil {
			_ = note() // the work itself fails then
		}
	})
	leave = func() {
		stop()
		renewing.Wait()
		_ = a.place.Delete(context.WithoutCancel(ctx), name) // it ends by itself
	}
	if err := a.idle(ctx, other); err != nil {
		leave()
		return nil, err
	}
	return leave, nil
}

// Writes tells whether somebody is making a backup.
func (a *Archive) Writes(ctx context.Context) bool { return errors.Is(a.idle(ctx, writing), ErrBusy) }

func (a *Archive) idle(ctx context.Context, kind string) error {
	names, err := a.place.List(ctx, kind)
	for _, name := range names {
		text, err := a.place.Get(ctx, name)
		switch {
		case errors.Is(err, fs.ErrNotExist), strings.HasSuffix(name, unfinished):
		case err != nil:
			return err
		case a.opts.Wall().Sub(TimeOf(string(text))) < 5*noteEvery:
			return ErrBusy
		default:
			_ = a.place.Delete(ctx, name) // the next one tries again
		}
	}
	return err
}

// Prune deletes all but the newest backups, and the chunks that only they had. It returns their ids.
// A backup that lacks shards does not count towards keep.
func (a *Archive) Prune(ctx context.Context, keep int) ([]string, error) {
	leave, err := a.enter(ctx, deleting, writing)
	if err != nil {
		return nil, err
	}
	defer leave()
	ids, err := a.IDs(ctx)
	if err != nil {
		return nil, err
	}
	old, needed := ids, map[string]bool{}
	for keep = max(keep, 1); keep > 0 && len(old) > 0; old = old[:len(old)-1] {
		m, err := a.Manifest(ctx, old[len(old)-1])
		if err != nil {
			return nil, err
		}
		if len(m.Missing) == 0 {
			keep--
		}
		for c := range m.chunks {
			needed[c.name()] = true
		}
	}
	var names []string
	for _, id := range old {
		names = append(names, manifestsDir+"/"+id)
	}
	chunks, err := a.place.List(ctx, chunksDir)
	for _, name := range append(names, chunks...) {
		if err == nil && !needed[name] {
			err = a.place.Delete(ctx, name)
		}
	}
	return old, err
}

// CheckWritable writes a small file to the location, and deletes it.
func (a *Archive) CheckWritable(ctx context.Context) error {
	name := "running/check/" + rand.Text()
	if err := a.place.Put(ctx, name, []byte(name)); err != nil {
		return err
	}
	return a.place.Delete(ctx, name)
}
