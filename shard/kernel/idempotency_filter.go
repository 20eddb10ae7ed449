package kernel

import (
	"fmt"
	"math"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/wire/bin"
)

// tokenFilter tells of most random tokens that they have no row, so that it need
// not be looked for: nearly all commands come once, and a row that is not there
// is sought in every level of the store. It is memory only: a few filters, each of
// the tokens of a time, and changes nothing but what is read.
type tokenFilter struct {
	parts []*tokenPart // the newest is the last
	// completeFrom is the entries' time from which all rows that count are known; 0:
	// always.
	completeFrom int64
	loading      bool // stored rows are still being added
}

const (
	firstPart = 8 << 10   // tokens of the first part; the next is twice as large
	largePart = 128 << 10 // of those from the fifth on
	maxParts  = 24        // some 3 million tokens in 6 MB
	// maxLoaded is how many rows are read when a state is opened. With more of them,
	// rows are looked for until those have had their time.
	maxLoaded = 200_000
)

// mayHave tells whether a token's key may have a row that counts now.
func (f *tokenFilter) mayHave(key []byte, now int64) bool {
	for len(f.parts) > 0 && f.parts[0].newest+tokenMillis <= now {
		f.parts = f.parts[1:]
	}
	if f.loading || now < f.completeFrom {
		return true
	}
	h := xxhash.Sum64(key)
	for _, p := range f.parts {
		if p.MayHave(h) {
			return true
		}
	}
	return false
}

// add notes a token's key, which has a row as of a time.
func (f *tokenFilter) add(key []byte, stamp int64) {
	if n := len(f.parts); n == 0 || f.parts[n-1].Full() {
		f.grow()
	}
	p := f.parts[len(f.parts)-1]
	p.Add(xxhash.Sum64(key))
	p.newest = max(p.newest, stamp)
}

func (f *tokenFilter) grow() {
	size := firstPart
	if n := len(f.parts); n > 0 {
		size = min(2*f.parts[n-1].size, largePart)
	}
	f.parts = append(f.parts, newTokenPart(size))
	if len(f.parts) > maxParts {
		f.completeFrom = max(f.completeFrom, f.parts[0].newest+tokenMillis)
		f.parts = f.parts[1:]
	}
}

// fork returns a filter that knows the same tokens. It shares their parts, and adds only to its own.
func (f *tokenFilter) fork() tokenFilter {
	heir := tokenFilter{parts: slices.Clone(f.parts), completeFrom: f.completeFrom, loading: f.loading}
	if len(heir.parts) > 0 {
		heir.grow()
	}
	return heir
}

// addRow notes a row: the token, as if it had no time, and that the time has some.
func (f *tokenFilter) addRow(key, value []byte) error {
	row, err := decodeTokenRow(value)
	if err != nil {
		return err
	}
	s, rest, err := SplitKey(key)
	if err != nil {
		return err
	}
	if len(rest) < 4 {
		return fmt.Errorf("read the key of a token: %w: %x", bin.ErrShort, key)
	}
	f.add(s.Name(nil, KeyTable(key), string(rest[4:])), row.stamp)
	f.add(key[:len(key)-len(rest)+4], row.stamp)
	return nil
}

// tokenPart is the tokens of a time.
type tokenPart struct {
	*Filter

	newest int64
}

func newTokenPart(size int) *tokenPart { return &tokenPart{NewFilter(size), math.MinInt64} }
