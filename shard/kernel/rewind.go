package kernel

import (
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// MaxAheadMillis is how far a time may be ahead before it counts as wrong. A smaller error resolves itself as real time
// catches up.
const MaxAheadMillis = 10_000

// RewindLevel is the format level from which a shard's time can go back.
const RewindLevel = 16

// Rewind sets back the time of a shard that is more than [MaxAheadMillis] ahead, starting with the next entry. If the
// shard is not ahead, it performs one step of the repair that follows a rewind. It is safe to repeat. Result.More means
// that the repair has not finished.
//
// A shard's time is the highest timestamp of its entries, so a wrong clock can leave it in the future. Its time then
// stands still, and its timers are late. A leader with a trusted clock corrects this in two stages:
//
//  1. When the shard has stayed ahead for 7 s, it proposes a Rewind, which sets the time to
//     [Rewind.Target].
//  2. Further Rewinds have the [Repairer] correct the rows in steps, while the shard serves. The cursor
//     is in the shard's record, so it survives failovers and snapshots. After a split or merge, the
//     repair starts again.
//
// Versions keep growing across a rewind, because they use [Txn.Monotonic]. Idempotency keys stay valid
// for at least 24 hours more. Event delivery that catches up from an earlier cursor starts at the time
// of the rewind, and may repeat events.
//
// A point-in-time restore to a time after the rewind includes all entries before it. A time between the
// jump and the rewind restores the shard as it was at the jump. The meta group needs no rewind, because
// each command brings its own time. A restore gives a future-dated change of an app the time of the
// next change.
type Rewind struct {
	Slot wire.Slot // any slot of the shard
	Now  int64     // the trusted time, in milliseconds since 1970
}

// Kind implements [Command].
func (*Rewind) Kind() Kind { return KindRewind }

// Subject implements [Command].
func (c *Rewind) Subject() Subject { return Subject{Slots: true, Slot: c.Slot} }

// Append implements [Command].
func (c *Rewind) Append(b []byte) []byte {
	return bin.AppendVarint(bin.AppendUvarint(b, uint64(c.Slot)), c.Now)
}

// Decode implements [Command].
func (c *Rewind) Decode(in *bin.Reader) { c.Slot, c.Now = ReadSlot(in), in.Varint() }

// Target returns the time to rewind to, given the leader's timestamp on the entry. It takes the later of that timestamp
// and Now, because the command may be old, or may have reached another leader.
func (c *Rewind) Target(proposed int64) int64 {
	if mutant.On(mutant.StaleRewind) { // a planted bug, see package mutant
		return c.Now
	}
	return max(c.Now, proposed)
}

func (c *Rewind) apply(t *Txn) Result {
	if to := c.Target(t.proposed); t.Stamp > to+MaxAheadMillis {
		t.finalStamp = to
		return Result{More: true}
	}
	jumps := &t.core.record.Jumps
	if jumps.Repairing() {
		step := repairStep{repairs: t.rowRepairs(), slots: repairSlots, rows: repairRows}
		jumps.Cursor = string(step.run(t, []byte(jumps.Cursor), t.rng.Last))
		// The filter has expired keys based on the wrong time. Their rows are valid again, so bypass it.
		if !mutant.On(mutant.RewindKeepsFilter) { // a planted bug, see package mutant
			t.core.tokens.completeFrom = max(t.core.tokens.completeFrom, t.Stamp+tokenMillis)
		}
	}
	return Result{More: jumps.Repairing()}
}

// InFuture reports whether an event's stored time is so far ahead that it must have come from a wrong clock. It is
// always false below [RewindLevel].
func (t *Txn) InFuture(millis int64) bool {
	return t.AtLevel(RewindLevel) && millis > t.Stamp+MaxAheadMillis
}

// Jumps returns the shard's record of time jumps.
func (t *Txn) Jumps() TimeJumps { return t.core.record.Jumps }

// Monotonic returns a count of milliseconds that never goes back, for versions. It equals the stamp
// until the first rewind.
func (t *Txn) Monotonic() uint64 {
	if mutant.On(mutant.VersionsRewind) { // a planted bug, see package mutant
		return uint64(t.Stamp)
	}
	return uint64(t.Stamp + t.core.record.Jumps.Total)
}
