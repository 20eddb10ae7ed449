package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// moment is the state between two backups: the rows of the first, in a temporary store, with the
// entries of the second applied up to a time.
type moment struct {
	*Archive
	until time.Time
	app   wire.AppID // the only one that is wanted, if any
	dir   string
	db    *pebble.DB
}

// open makes the rows, and returns the apps and files that go with them.
func (m *moment) open(ctx context.Context) (*Manifest, error) {
	base, next, err := m.around(ctx)
	if err != nil {
		return nil, err
	}
	if next.Apps, next.Meta, err = m.records(ctx, base, next); err != nil {
		return nil, err
	}
	if m.dir, err = os.MkdirTemp("", "quorate-restore-"); err != nil {
		return nil, err
	}
	m.opts.Say("resuming from backup %s, in %s", base.ID, m.dir)
	if m.db, err = pebble.Open(m.dir, &pebble.Options{DisableWAL: true, MemTableSize: 64 << 20, Logger: quiet{pebble.DefaultLogger}}); err != nil {
		return nil, err
	}
	err = m.Rows(ctx, base, func(key, value []byte) error { return m.db.Set(key, value, pebble.NoSync) })
	for i := 0; err == nil && i < len(next.Shards); i++ {
		err = m.replay(ctx, &next.Shards[i])
	}
	order := func(a, b File) int {
		return cmp.Or(cmp.Compare(a.App, b.App), cmp.Compare(a.ID, b.ID), bytes.Compare(a.Sum[:], b.Sum[:]))
	}
	all := slices.SortedStableFunc(slices.Values(slices.Concat(base.Files, next.Files)), order)
	next.Files = slices.CompactFunc(all, func(a, b File) bool { return order(a, b) == 0 })
	return next, err
}

// around returns the backups before and after the time.
func (m *moment) around(ctx context.Context) (base, next *Manifest, _ error) {
	ids, err := m.IDs(ctx)
	for i := 0; err == nil && i < len(ids); i++ {
		switch next, err = m.Manifest(ctx, ids[i]); {
		case err != nil:
		case !next.Time.After(m.until):
			base = next
		case base == nil:
			err = fmt.Errorf("the oldest backup is from %s", next.Time.Format(time.RFC3339))
		case next.Base != base.ID:
			err = fmt.Errorf("the saved logs do not reach from backup %s to the next one, or shards were split or merged in between: restore that backup instead", base.ID)
		default:
			return base, next, nil
		}
	}
	return nil, nil, cmp.Or(err, errors.New("no backup was made after that time: make one now, which also saves the logs"))
}

func (m *moment) replay(ctx context.Context, s *Shard) error {
	shard, err := state.Open(m.db, wire.SlotRange{First: s.First, Last: s.Last}, state.Options{})
	if err != nil {
		return err
	}
	over := false
	err = m.rowsIn(ctx, s.Entries, func(key, entry []byte) error {
		stamp, commands, err := kernel.DecodeEntry(entry)
		// Each shard stops by its own clock, so a row that one has delivered may not have arrived at the other.
		if stamp > m.until.Add(-time.Minute).UnixMilli() {
			commands = slices.DeleteFunc(commands, endsDelivery)
			entry = kernel.AppendEntryAt(nil, kernel.EntryLevel(entry), stamp, commands)
		}
		if over = over || stamp > m.until.UnixMilli(); err == nil && !over && len(commands) > 0 {
			_, err = shard.Apply([]kernel.LogEntry{{Index: bin.NewReader(key).Uint64(), Data: entry}})
		}
		return err
	})
	return errors.Join(err, shard.Settle())
}

func endsDelivery(command []byte) bool {
	_, c, _ := state.DecodeCommand(command) // apply tells
	_, ends := c.(*kernel.AckOutbox)
	return ends
}

func (m *moment) rows(f func(key, value []byte) error) error {
	it, err := m.db.NewIter(nil)
	if err != nil {
		return err
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		err = f(it.Key(), it.Value())
	}
	return errors.Join(err, it.Close())
}

func (m *moment) close() {
	if m.db != nil {
		_ = m.db.Close() // nothing of it is kept
	}
	if err := os.RemoveAll(m.dir); err != nil {
		m.opts.Say("%v", err)
	}
}

// quiet keeps the store's chatter from the operator.
type quiet struct{ pebble.Logger }

func (quiet) Infof(string, ...any) {}
