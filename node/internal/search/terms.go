package search

import (
	"bytes"
	"slices"
	"strings"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/words"
	"github.com/quorate/quorate/wire"
)

const (
	maxQueryBytes = 256
	maxTerms      = 10
)

// terms is a parsed query. It is for one goroutine.
type terms struct {
	folded   [][]byte
	matchAny bool

	folder words.Folder
	buffer []byte
}

// parseTerms splits a query into words and quoted phrases. The closing quote may be missing,
// as it is while a user types.
func parseTerms(k *protocol.Checker, query string, matchAny bool) *terms {
	t := &terms{matchAny: matchAny}
	if k.Text("query", query, maxQueryBytes); k.Err != nil {
		return t
	}
	for _, quote := range []string{"“", "”", "„"} { // phones type these
		query = strings.ReplaceAll(query, quote, `"`)
	}
	for i, part := range bytes.Split(t.folder.Append(nil, query), []byte(`"`)) {
		if i%2 == 0 {
			t.folded = append(t.folded, bytes.Fields(part)...)
		} else if phrase := bytes.TrimSpace(part); len(phrase) > 0 {
			t.folded = append(t.folded, phrase)
		}
	}
	if len(t.folded) > maxTerms {
		k.Fail(wire.CodeLimit, "the query has %d words, but the limit is %d: leave some out, or quote them as a phrase", len(t.folded), maxTerms)
	}
	return t
}

// fold joins folded texts with line breaks, which no term has. The result is valid until the next call.
func (t *terms) fold(texts ...string) []byte {
	t.buffer = t.buffer[:0]
	for _, text := range texts {
		t.buffer = append(t.folder.Append(t.buffer, text), '\n')
	}
	return t.buffer
}

// match reports whether a result of fold has the terms.
func (t *terms) match(folded []byte) bool {
	return satisfied(t.folded, t.matchAny, func(term []byte) bool { return bytes.Contains(folded, term) })
}

// satisfied reports whether all conditions hold or, with matchAny, one does. It is true if there are none.
func satisfied[T any](conditions []T, matchAny bool, holds func(T) bool) bool {
	if matchAny {
		return len(conditions) == 0 || slices.ContainsFunc(conditions, holds)
	}
	return !slices.ContainsFunc(conditions, func(c T) bool { return !holds(c) })
}
