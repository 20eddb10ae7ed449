package leancloud

import (
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/cmd/leancloud/internal/versions"
)

// LaterFile names the file, in a result of AsOf, with the lines that later fetches have added to a class
// or list. An import that only adds may have stored them, and the earlier fetch must not delete them.
// Without a later fetch there is no such file.
func LaterFile(name string) string { return earlierDir + "later/" + strings.TrimSuffix(name, ".jsonl") }

// addLaterRows writes each LaterFile for the fetch of a time.
func (v *view) addLaterRows(fetched time.Time) error {
	for part := range v.manifest.Snapshots {
		if !v.has(part + ".jsonl") {
			continue
		}
		if err := v.writeLines(LaterFile(part), func(write func([]byte)) error { return v.laterRows(part, fetched, write) }); err != nil {
			return err
		}
	}
	return nil
}

func (v *view) laterRows(part string, fetched time.Time, write func([]byte)) error {
	name, known := part+".jsonl", newNames[bool]()
	err := v.lines(name, 0, func(_ int64, line []byte) error {
		known.set(rowKey(part, line), true)
		return nil
	})
	add := func(line []byte) {
		if known.set(rowKey(part, line), true) {
			write(line)
		}
	}
	err = errors.Join(err, v.source.lines(name, 0, func(_ int64, line []byte) error { add(line); return nil }))
	held := v.source.manifest.Loss
	if err != nil || held == nil {
		return err
	}
	err = v.source.lostRows(part, func(row lostRow) error {
		if row.at > latest(fetched, held.Before).UnixMilli() {
			add(row.line)
		}
		return nil
	})
	if errors.Is(err, versions.ErrDamaged) { // the earlier fetch may be all that is left to import
		return nil
	}
	return err
}
