package words

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const rightToLeftOverride, popDirection = '\u202e', '\u202c'

// glyph is a character that a reader sees, and where the source has it.
type glyph struct {
	place
	r    rune
	edge bool // something before it is left out. A client might show that, so a word may begin or end here
}

// rendering is a text as a client shows it.
type rendering struct {
	glyphs []glyph
	edge   bool // of the next glyph
}

func (v *rendering) add(r rune, p place) {
	v.glyphs, v.edge = append(v.glyphs, glyph{p, r, v.edge}), false
}

// renderings returns the ways in which clients may show a text, beside character by character.
func renderings(text string, markdown bool) (all [][]glyph) {
	if markdown && (strings.ContainsAny(text, "\\&*_~`[]<\t") || strings.Contains(text, "  ")) {
		all = append(all, displayed(renderMarkdown(text, false)))
		if strings.ContainsAny(text, "]<`") {
			all = append(all, displayed(renderMarkdown(text, true)))
		}
	} else if strings.ContainsFunc(text, func(r rune) bool { return isUnprinted(r) || r == rightToLeftOverride }) {
		var v rendering
		for at := 0; at < len(text); {
			r, size := utf8.DecodeRuneInString(text[at:])
			v.add(r, place{at, at + size})
			at += size
		}
		all = append(all, displayed(v.glyphs))
	}
	return all
}

func isUnprinted(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }

// displayed leaves out control characters, and reverses what follows an override of the direction.
func displayed(glyphs []glyph) []glyph {
	v, reversed := rendering{glyphs: glyphs[:0]}, -1
	for _, g := range glyphs {
		if reversed >= 0 && (g.r == popDirection || g.r == '\n') {
			slices.Reverse(v.glyphs[reversed:])
			reversed = -1
		}
		switch v.edge = v.edge || g.edge; {
		case g.r == rightToLeftOverride && reversed < 0:
			reversed = len(v.glyphs)
		case isUnprinted(g.r):
			v.edge = true
		default:
			v.add(g.r, g.place)
		}
	}
	if reversed >= 0 {
		slices.Reverse(v.glyphs[reversed:])
	}
	return v.glyphs
}

// findRendered calls found for each word in a rendering, with its place in the source.
func (l *List) findRendered(glyphs []glyph, found func(*word, place)) {
	text, index := make([]byte, 0, len(glyphs)), make([]int32, 0, len(glyphs)) // of each byte's glyph
	for i, g := range glyphs {
		for text = utf8.AppendRune(text, g.r); len(index) < len(text); {
			index = append(index, int32(i))
		}
	}
	letters := appendLetters(nil, string(text))
	isEdge := func(i int) bool {
		return i == 0 || i == len(letters) || apartFrom(letters[i-1].r, letters[i].r) || glyphs[index[letters[i].at]].edge
	}
	l.findAnywhere(letters, func(w *word, from, to int) {
		if (w.before || isEdge(from)) && (w.after || isEdge(to)) {
			p := placeOf(letters, from, to, len(text))
			source := glyphs[index[p.from]].place
			for _, g := range glyphs[index[p.from] : index[p.to-1]+1] {
				source = place{min(source.from, g.from), max(source.to, g.to)}
			}
			found(w, source)
		}
	})
}
