package backup

import (
	"context"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/bin"
)

// rewindMark is a [kernel.Rewind] in a shard's log. The entries up to index were written no later than millis, even if
// their timestamps are later.
type rewindMark struct {
	index  uint64
	millis int64
}

// lastRewind finds the last rewind up to the target time. It returns the zero mark if there is none.
func (m *pointInTime) lastRewind(ctx context.Context, s *Shard) (rewindMark, error) {
	var last rewindMark
	err := m.rowsIn(ctx, s.Entries, func(key, entry []byte) error {
		stamp, commands, err := kernel.DecodeEntry(entry)
		for _, command := range commands {
			if kernel.OpenCommand(bin.NewReader(command)) != kernel.KindRewind {
				continue
			}
			_, c, _ := state.DecodeCommand(command) // apply reports the error
			if rewind, ok := c.(*kernel.Rewind); ok && rewind.Target(stamp) <= m.until.UnixMilli() {
				last = rewindMark{bin.NewReader(key).Uint64(), rewind.Target(stamp)}
			}
		}
		return err
	})
	return last, err
}

// written returns the latest time at which an entry can have been written.
func (r rewindMark) written(index uint64, stamp int64) int64 {
	if index <= r.index {
		return min(stamp, r.millis)
	}
	return stamp
}

// redatedChanges returns the changes to apps. A change that is dated after the backup gets the time of the next change,
// so that it does not end a replay early.
func (m *Manifest) redatedChanges() []cluster.AppChange {
	changes := slices.Clone(m.Changes)
	for i := len(changes) - 2; i >= 0; i-- {
		if changes[i].Time.After(m.Time) {
			changes[i].Time = changes[i+1].Time
		}
	}
	return changes
}
