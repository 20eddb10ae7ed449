package state

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Unread of a member whose read cursor is at p, in a conversation with unread:
//
//	(C(last) − C(p)) + (E(last) − E(p)) − R(p)
//
// C is kept in each message's row (Message.Count) and for the floor in the
// head. E is a row (conversation, user, sequence) with the sum so far, this one
// included: −1 for an own message that was counted, +1 for one that counts only
// for this user; E(p) is the last row at or below p, with its steps up to p. R is a row
// (conversation, sequence) for a counted message that was recalled where that lowers unread;
// it says for whom the message counted: all but its sender, or the targets but
// the sender. A trim keeps each user's last exception at or below the floor, so
// for p below the floor both C and E are taken at the floor. The newest exceptions have no row
// yet: they are in the head's [journal].

// exceptions is the running sum of a user's unread exceptions, once read.
type exceptions struct {
	known  bool
	sum    int64
	bundle kernel.Bundle
	last   wire.Seq // of the last exception
	steps  int      // in the bundle
}

// exceptionRow is the decoded E row:
//
//	| version, 1 | sum | step | step | ... | 0 |
//
// Each step leads from the sequence in the key on to another own message, which
// lowers the sum by one. A row without steps has the first version, and ends with the sum.
type exceptionRow struct {
	sum   int64
	steps []uint64
}

const (
	exceptionVersion       = 1
	exceptionBundleVersion = 2

	maxSteps = kernel.MaxCommands - 1
)

func appendException(b []byte, sum int64) []byte {
	return bin.AppendVarint(append(b, exceptionVersion), sum)
}

// appendStep adds a step to a row.
func appendStep(row []byte, step uint64) []byte {
	if row[0] == exceptionBundleVersion {
		row = row[:len(row)-1]
	}
	row[0] = exceptionBundleVersion
	return append(bin.AppendUvarint(row, step), 0)
}

func decodeException(b []byte) (exceptionRow, error) {
	in := bin.NewReader(b)
	version := kernel.ReadVersion(in, exceptionBundleVersion)
	row := exceptionRow{sum: in.Varint()}
	for version == exceptionBundleVersion && len(row.steps) <= maxSteps {
		step := in.Uvarint()
		if step == 0 {
			break
		}
		row.steps = append(row.steps, step)
	}
	if err := in.Close(); err != nil {
		return exceptionRow{}, fmt.Errorf("decode an unread exception: %w", err)
	}
	return row, nil
}

// after returns the sum so many sequences after the row's own.
func (r exceptionRow) after(distance uint64) int64 {
	for i, step := range r.steps {
		if step > distance {
			return r.sum - int64(i)
		}
		distance -= step
	}
	return r.sum - int64(len(r.steps))
}

// exceptionsBetween returns E(upto) − E(after).
func (c *conversation) exceptionsBetween(r kernel.Reader, user wire.UserID, after, upto wire.Seq) int64 {
	atEnd, atStart := exceptionSums(r, c.scope, user, upto, after)
	return atEnd - atStart - c.head.journal.exceptions(user, after, upto)
}

// exceptionSums returns E(last) and E(p) without the journal, where p is at most last: a user's running sums at the last
// exceptions at or below the two. It reads rows one by one only while they are few.
func exceptionSums(r kernel.Reader, s kernel.Scope, user wire.UserID, last, p wire.Seq) (atLast, atP int64) {
	const few = 8
	rows := 0
	lo := s.NameNumber(nil, tableException, string(user), 0)
	hi := s.NameNumber(nil, tableException, string(user), uint64(last)+1)
	r.ScanBack(lo, hi, func(k, v []byte) bool {
		row, err := decodeException(v)
		if err != nil {
			r.Fail(err)
		}
		seq := kernel.LastNumber(k)
		if rows == 0 {
			atLast = row.after(uint64(last) - seq)
		}
		if seq <= uint64(p) {
			atP = row.after(uint64(p) - seq)
			return false
		}
		rows++
		return rows < few
	})
	if rows == few {
		atP = exceptionSum(r, s, user, p)
	}
	return atLast, atP
}

// exceptionSum returns E(p) without the journal.
func exceptionSum(r kernel.Reader, s kernel.Scope, user wire.UserID, p wire.Seq) int64 {
	sum, _ := exceptionSums(r, s, user, p, p)
	return sum
}

// except adds to a user's running sum at the conversation's newest sequence.
func (t *txn) except(c *conversation, user wire.UserID, delta int64) {
	c.flushJournal(t)
	t.writeException(c, user, c.head.seq, delta)
}

// writeException adds to a user's running sum at a sequence, after which they have no row.
func (t *txn) writeException(c *conversation, user wire.UserID, seq wire.Seq, delta int64) {
	s := c.scope
	e := &t.member(s, user).exceptions
	// Rows at or below the floor may be gone: a direct chat can be destroyed and opened again.
	if !e.known || e.last <= c.head.floorSeq && !e.bundle.Open() {
		*e = exceptions{known: true, sum: exceptionSum(t, s, user, seq)}
	}
	e.sum += delta
	if e.bundle.Open() && delta == -1 && e.steps < maxSteps {
		e.steps++
		e.bundle.Value = appendStep(e.bundle.Value, uint64(seq-e.last))
	} else {
		t.KeyBuf = s.NameNumber(t.KeyBuf[:0], tableException, string(user), uint64(seq))
		t.ValBuf = appendException(t.ValBuf[:0], e.sum)
		t.OpenBundle(&e.bundle, t.KeyBuf, t.ValBuf)
		e.steps = 0
	}
	e.last = seq
}

// recallRow is the decoded R row: for whom the message had counted.
type recallRow struct {
	from    wire.UserID
	targets []wire.UserID // none: all members
}

const recalledVersion = 1

func appendRecalled(b []byte, r recallRow) []byte {
	b = bin.AppendString(append(b, recalledVersion), r.from)
	return kernel.AppendIDs(b, r.targets)
}

func decodeRecalled(b []byte) (recallRow, error) {
	in := bin.NewReader(b)
	kernel.CheckVersion(in, recalledVersion)
	r := recallRow{from: kernel.ReadID[wire.UserID](in), targets: kernel.ReadIDs[wire.UserID](in, wire.MaxTargets)}
	if err := in.Close(); err != nil {
		return recallRow{}, fmt.Errorf("decode a recalled message's row: %w", err)
	}
	return r, nil
}

// countedFor tells whether the recalled message had counted for the user.
func (r recallRow) countedFor(user wire.UserID) bool {
	if user == r.from {
		return false
	}
	return len(r.targets) == 0 || slices.Contains(r.targets, user)
}

// loadRecalled returns for how many recalled messages after p the message had
// counted for the user: R(p).
func loadRecalled(r kernel.Reader, s kernel.Scope, user wire.UserID, p wire.Seq) uint64 {
	var n uint64
	var k keyBuffer
	scanFrom(r, s.Key(k[:0], tableRecalled), uint64(p)+1, func(_, v []byte) bool {
		row, err := decodeRecalled(bytes.Clone(v))
		if err != nil {
			r.Fail(err)
			return false
		}
		if row.countedFor(user) {
			n++
		}
		return true
	})
	return n
}
