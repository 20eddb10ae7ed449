package words

import "unicode"

// Settled returns the length of the prefix of an unfinished text that can be checked now. Whatever follows, checking
// that prefix and the rest separately finds the same words as checking the whole.
func (l *List) Settled(text string) int {
	letters := appendLetters(nil, text)
	stable := len(letters)
	if stable > 0 && !isFinal(letters[stable-1].r) {
		stable--
	}
	open := stable - l.partialMatchLen(letters[:stable]) // no word that begins earlier can still grow
	if open == len(letters) {
		return len(text)
	}
	inWord := make([]bool, len(letters)) // a cut before this letter would split a listed word
	l.find(letters, func(_ *word, from, to int) {
		for i := from + 1; i < to; i++ {
			inWord[i] = true
		}
	})
	for i := open; i > 0; i-- {
		if a, b := letters[i-1], letters[i]; !inWord[i] && a.at < b.at && isBoundary(a.r, b.r) {
			return int(b.at)
		}
	}
	return 0
}

// isFinal reports whether a following character can neither add an accent to a letter nor extend its word.
func isFinal(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) || isIdeograph(r) }

// RefusesPrefix reports whether an unfinished text is certain to be refused, whatever character follows.
func (l *List) RefusesPrefix(text string) bool {
	return l.Check(text+" ").Action == Refuse && l.Check(text+"a").Action == Refuse && l.Check(text+"0").Action == Refuse
}
