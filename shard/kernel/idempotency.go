package kernel

import (
	"bytes"
	"encoding/binary"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// tokenMillis is how long a random token is remembered, and the ring of a client
// instance after its last command: 24 h of the entries' time.
const tokenMillis = 24 * 60 * 60 * 1000

// tokenLife is tokenMillis.
func tokenLife() int64 {
	if mutant.On(mutant.TokensExpireEarly) { // a planted bug, see package mutant
		return 1000
	}
	return tokenMillis
}

// MaxNativeAge is the age in milliseconds from which a retry of a native token
// is refused if its answer is not remembered: its ring may have been removed. It
// is less than tokenMillis by more than a command can wait on its way.
const MaxNativeAge = tokenMillis - 60*60*1000

// tokenRing is what apply keeps in memory of one client instance's native
// tokens: the highest n that was done. A command with a higher one cannot be a
// repetition, so its row need not be read.
type tokenRing struct {
	highest uint64
	bundle  Bundle
	first   uint64 // n of the bundle's first answer
}

func packRing(b []byte, r *tokenRing) []byte { return binary.LittleEndian.AppendUint64(b, r.highest) }

func unpackRing(_, b []byte) (*tokenRing, error) {
	return &tokenRing{highest: binary.LittleEndian.Uint64(b)}, nil
}

// tokenMemory remembers what one command was answered, under its token.
//
// A native token's row is its place in a ring of 256; the 256th later command
// overwrites it, and a sweep removes a ring that has not been used for 24 h. A
// random token's row is gone for apply when it is past its time, and a sweep
// removes those of half a day when the last of them is.
//
// Answers that are bundled lie in the place of the last of them: when that is overwritten,
// all of them are out of the window.
type tokenMemory struct {
	t     *Txn
	token Token
	scope Scope
	ring  *tokenRing

	highestDeferred uint64 // see [Deferrer]

	Answers
}

// recall returns the answer to a command that must not be done: the
// remembered one, or a refusal of a retry that is too old to be known.
func (m *tokenMemory) recall() (Result, bool) {
	switch {
	case m.token.isNative():
		return m.recallNative()
	case m.token.Random != "":
		return m.recallRandom()
	default:
		return Result{}, false
	}
}

func (m *tokenMemory) recallNative() (Result, bool) {
	t, n := m.t, m.token.N
	d := t.deferred(m.Native, m.scope, &t.Header.Token)
	if d.Response != nil {
		d.Response.Again = true
		return *d.Response, true
	}
	if m.highestDeferred = d.Highest; d.Highest != 0 && n > d.Highest {
		return m.unknown(d.Highest)
	}
	m.ring = m.findRing()
	highest := max(d.Highest, m.ring.highest)
	if n > m.ring.highest {
		return m.unknown(highest)
	}
	t.WriteBundle(&m.ring.bundle)
	for at := n; at-n <= min(tokenSpan-1, m.ring.highest-n); at++ {
		t.KeyBuf = m.nativeKey(t.KeyBuf[:0], at)
		v := t.Get(t.KeyBuf)
		if v == nil {
			continue
		}
		row, err := decodeTokenRow(v)
		if err != nil {
			t.Fail(err)
			return Result{}, true
		}
		if result, ok := row.answerTo(n); ok {
			result.Again = true
			return result, true
		}
		if at == n && row.n > n {
			return Refuse(TooOld, "later commands have taken the token's place"), true
		}
	}
	return m.unknown(highest)
}

// unknown decides about a token that has no row. Within the window its command
// was refused or has not come yet, and is done now; below it nobody knows.
func (m *tokenMemory) unknown(highest uint64) (Result, bool) {
	m.t.response.newest = m.token.N > highest
	if m.token.N+wire.TokenWindow <= highest || m.t.Header.Age >= MaxNativeAge {
		return Refuse(TooOld, "the token is older than the window"), true
	}
	return Result{}, false
}

// findRing returns the instance's ring, read from its rows if need be. An empty one is not cached.
func (m *tokenMemory) findRing() *tokenRing {
	t := m.t
	t.KeyBuf = m.ringKey(t.KeyBuf[:0])
	if ring := t.core.rings.Get(t.KeyBuf); ring != nil {
		return ring
	}
	prefix := bytes.Clone(t.KeyBuf)
	ring := new(tokenRing)
	t.Scan(prefix, PrefixEnd(prefix), func(_, v []byte) bool {
		row, err := decodeTokenRow(v)
		if err != nil {
			t.Fail(err)
		}
		ring.highest = max(ring.highest, row.last())
		return true
	})
	if ring.highest != 0 {
		t.core.rings.Put(prefix, ring)
	}
	return ring
}

// recallRandom looks in the halves of days in which the token may have come.
func (m *tokenMemory) recallRandom() (Result, bool) {
	t := m.t
	if t.Jumps().hidesAges(t.Stamp) && !mutant.On(mutant.JumpForgetsKeys) { // a planted bug, see package mutant
		return m.recallOfAnyAge()
	}
	t.KeyBuf = m.scope.Name(t.KeyBuf[:0], m.Random, m.token.Random)
	if !t.core.tokens.mayHave(t.KeyBuf, t.Stamp) {
		return Result{}, false
	}
	for half := halfDay(t.Stamp); half >= halfDay(max(0, t.Stamp-tokenLife())); half-- {
		t.KeyBuf = append(m.halfKey(t.KeyBuf[:0], half), m.token.Random...)
		v := t.Get(t.KeyBuf)
		if v == nil {
			continue
		}
		row, err := decodeTokenRow(v)
		if err != nil {
			t.Fail(err)
			return Result{}, true
		}
		if row.stamp+tokenLife() <= t.Stamp {
			return Result{}, false
		}
		row.result.Again = true
		return row.result, true
	}
	return Result{}, false
}

// recallOfAnyAge looks in all halves of days that have rows.
func (m *tokenMemory) recallOfAnyAge() (Result, bool) {
	t, prefix := m.t, m.scope.Key(nil, m.Random)
	for from := prefix; ; {
		next := t.keysFrom(prefix, from, 1)
		if len(next) == 0 || len(next[0]) < len(prefix)+halfBytes {
			return Result{}, false
		}
		half := next[0][:len(prefix)+halfBytes]
		if v := t.Get(append(bytes.Clone(half), m.token.Random...)); v != nil {
			result, err := AnswerIn(v)
			t.Fail(err)
			result.Again = true
			return result, true
		}
		from = PrefixEnd(half)
	}
}

// rememberRandom keeps a success under a random token, among those of its half of
// a day: they are removed together.
func (m *tokenMemory) rememberRandom(r *Result) {
	t := m.t
	t.KeyBuf = m.scope.Name(t.KeyBuf[:0], m.Random, m.token.Random)
	t.core.tokens.add(t.KeyBuf, t.Stamp)
	half := m.halfKey(nil, halfDay(t.Stamp))
	t.KeyBuf = append(append(t.KeyBuf[:0], half...), m.token.Random...)
	t.ValBuf = appendTokenRow(t.ValBuf[:0], 0, t.Stamp, r)
	t.Put(t.KeyBuf, t.ValBuf)
	if t.core.halves.Get(half) != nil {
		return
	}
	t.core.halves.Put(half, new(tokenHalf))
	w := Timer{Due: (halfDay(t.Stamp)+1)*halfDayMillis + tokenLife(), Kind: timerTokens, Row: half}
	// A repair moves rows away from their timer, which the filter then does not know after a restart.
	if t.Jumps().Total == 0 && !t.core.tokens.mayHave(half, t.Stamp) || t.Get(w.key()) == nil {
		t.SetTimer(w.Due, w.Kind, w.Row)
		t.core.tokens.add(half, t.Stamp)
	}
}

// tokenHalf says that the random tokens of half a day have their timer.
type tokenHalf struct{}

const halfDayMillis = 12 * 60 * 60 * 1000

// halfBytes is the size of the number of half a day in a key.
const halfBytes = 4

// halfDay says in which half of a day since 1970 a time is.
func halfDay(stamp int64) int64 { return stamp / halfDayMillis }

// halfKey is the beginning of the rows of random tokens of half a day.
func (m *tokenMemory) halfKey(b []byte, half int64) []byte {
	return binary.BigEndian.AppendUint32(m.scope.Key(b, m.Random), uint32(half))
}

// remember keeps a success.
func (m *tokenMemory) remember(r *Result) {
	t := m.t
	switch {
	case t.response.deferred:
	case m.token.isNative():
		if m.highestDeferred != 0 {
			t.core.deferrer.FlushDeferred(m.scope)
			m.ring = m.findRing()
		}
		m.addToRing(r)
	case m.token.Random != "":
		m.rememberRandom(r)
	}
}

func (m *tokenMemory) addToRing(r *Result) {
	m.rememberNative(r)
	if t := m.t; m.ring.highest == 0 {
		key := m.ringKey(nil)
		t.SetTimer(t.Stamp+tokenLife(), timerTokenRing, key)
		t.core.rings.Put(key, m.ring)
	}
	m.ring.highest = max(m.ring.highest, m.token.N)
}

func (m *tokenMemory) rememberNative(r *Result) {
	t, n, b := m.t, m.token.N, &m.ring.bundle
	alone := len(r.Users) > 0 // an erasure looks for users in a row's first answer
	if b.Open() && !alone && n > m.ring.highest && n-m.ring.first < tokenSpan {
		b.Value = appendLaterAnswer(b.Value, n, r)
		if !mutant.On(mutant.BundleAtFirst) { // a planted bug, see package mutant
			b.Key[len(b.Key)-1] = ringPlace(n)
		}
		return
	}
	t.KeyBuf = m.nativeKey(t.KeyBuf[:0], n)
	t.ValBuf = appendTokenRow(t.ValBuf[:0], n, t.Stamp, r)
	t.OpenBundle(b, t.KeyBuf, t.ValBuf)
	m.ring.first = n
}

func (m *tokenMemory) ringKey(b []byte) []byte {
	return append(m.scope.Key(b, m.Native), m.token.Instance[:]...)
}

func (m *tokenMemory) nativeKey(b []byte, n uint64) []byte { return append(m.ringKey(b), ringPlace(n)) }

func ringPlace(n uint64) byte { return byte(n % wire.TokenWindow) }

// sweepTokens removes the random tokens of half a day; a timer named the beginning
// of their rows, when the last of them was past its time.
func sweepTokens(t *Txn, half []byte) {
	var keys [][]byte
	t.Scan(half, PrefixEnd(half), func(k, _ []byte) bool {
		keys = append(keys, bytes.Clone(k))
		return len(keys) <= maxSingly
	})
	if len(keys) > maxSingly {
		t.DeleteRange(half, PrefixEnd(half))
	} else {
		for _, k := range keys {
			t.Delete(k)
		}
	}
	t.core.halves.Drop(half)
}

// maxSingly is how many tokens are removed one by one: the store reads past the
// tombstone of a range more slowly.
const maxSingly = 16

// sweepTokenRing removes a client instance's ring that has not been used for 24
// h; a timer named it. If it has been used, it gets its next timer. It tells
// whether the ring is gone.
func sweepTokenRing(t *Txn, ringKey []byte) bool {
	var newest int64
	var keys [][]byte
	t.Scan(ringKey, PrefixEnd(ringKey), func(k, v []byte) bool {
		row, err := decodeTokenRow(v)
		if err != nil {
			t.Fail(err)
		}
		newest = max(newest, row.stamp)
		keys = append(keys, bytes.Clone(k))
		return true
	})
	if len(keys) == 0 {
		return false
	}
	if newest = max(newest, t.lastDeferred(ringKey)); newest+tokenLife() > t.TrustedTime() {
		t.SetTimer(newest+tokenLife(), timerTokenRing, ringKey)
		return false
	}
	for _, k := range keys {
		t.Delete(k)
	}
	t.core.rings.Drop(ringKey)
	return true
}

// Once runs a part of a command under a random token of its own, unless that has a result already. A success is
// remembered as a command's would be.
func (t *Txn) Once(s Scope, tables Answers, token Token, do func() Result) Result {
	m := tokenMemory{t: t, token: token, scope: s, Answers: tables}
	r, done := m.recallRandom()
	if done {
		return r
	}
	if r = do(); r.Refusal == None {
		m.rememberRandom(&r)
	}
	return r
}
