package words

// atBoundaries reports whether a match has a word boundary on each side that has no wildcard.
func (w *word) atBoundaries(text []letter, from, to int) bool {
	return (w.before || from == 0 || isBoundary(text[from-1].r, text[from].r)) &&
		(w.after || to == len(text) || isBoundary(text[to-1].r, text[to].r))
}

func isBoundary(a, b rune) bool {
	k := kindOf(a)
	return k == standalone || k != kindOf(b)
}
