package leancloud

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"github.com/quorate/quorate/cmd/leancloud/internal/versions"
)

// confirmedFile has the time of the last fetch whose loss a person has accepted. Fetches only read it.
const confirmedFile = versions.Dir + "confirmed"

// Confirm accepts the loss that fetches into a directory have seen so far. The history stays. If a
// fetch is running, its current round is not covered, and it updates the manifest with its next one.
// Confirm does nothing to a path without a history.
func Confirm(dir string) error {
	if !newFolder(dir).has(checkpointFile) {
		return nil
	}
	d, err := readFolder(dir, dir)
	if err != nil {
		return err
	}
	o := Options{Dir: dir, Server: d.manifest.Server, App: d.manifest.App}.withDefaults()
	locked, err := openFolder(&o)
	if errors.Is(err, errLocked) {
		if d.last, err = d.lastCheckpoint(); err != nil {
			return err
		}
		return d.confirm()
	} else if err != nil {
		return err
	}
	defer func() { _ = locked.close() }() // each write was synced
	for _, step := range []func() error{locked.finishRewrite, locked.catchUp, locked.confirm, locked.catchUp} {
		if err := step(); err != nil {
			return err
		}
	}
	m := &locked.manifest
	if m.Empty = false; m.Ended {
		m.Moment = m.overallMoment()
	}
	return locked.save()
}

func (d *folder) confirm() error {
	staged := fmt.Sprintf("%s-%d", confirmedFile, os.Getpid())
	err := d.stage(staged, func(w io.Writer) error {
		_, err := fmt.Fprintln(w, d.last.Time.Format(time.RFC3339Nano))
		return err
	})
	if err != nil {
		return err
	}
	return errors.Join(os.Rename(d.at(staged+".part"), d.at(confirmedFile)), d.syncDir(versions.Dir))
}

func (d *folder) confirmed() (at time.Time, err error) {
	text, err := os.ReadFile(d.at(confirmedFile))
	if errors.Is(err, fs.ErrNotExist) {
		return at, nil
	}
	if err == nil && at.UnmarshalText(bytes.TrimSpace(text)) != nil {
		err = fmt.Errorf("%w: %s has no time: remove it", versions.ErrDamaged, d.at(confirmedFile))
	}
	return at, err
}
