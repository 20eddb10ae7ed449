package words

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Action is what becomes of a message with a word.
type Action uint8

// The actions, from the mildest on.
const (
	Report  Action = iota + 1 // it is sent as it is, and reported
	Replace                   // the word becomes Stars
	Refuse                    // it is not sent
)

//nolint:gochecknoglobals // a table
var actionNames = map[Action]string{Report: "report", Replace: "replace", Refuse: "refuse"}

func (a Action) String() string { return actionNames[a] }

// ParseAction returns the action of a name; 0: there is none.
func ParseAction(name string) Action {
	for a, n := range actionNames {
		if n == name {
			return a
		}
	}
	return 0
}

// Stars stand in the place of a word, however long it was.
const Stars = "***"

// Bounds of a list of one action.
const (
	MaxWords     = 100_000
	MaxWordRunes = 50

	maxNamed = 20 // words that a verdict names
	// maxLookBack is how many bytes before an append are rendered with it. It bounds the cost of a long stream.
	maxLookBack = 5 << 10
)

// Entry is a word or phrase of a list. It is found as whole words, where its alphabet has spaces
// between words; with * at an end, longer words have it too.
type Entry struct {
	Text   string
	Action Action
}

// List is the words of an app. Its methods may be called from any goroutine.
type List struct{ *automaton }

// New makes a list, or says everything that is wrong with its words.
func New(entries []Entry) (*List, error) {
	words := make([]word, 0, len(entries))
	var wrong faults
	for _, e := range entries {
		w, err := newWord(e)
		if err != nil {
			wrong = append(wrong, err)
			continue
		}
		words = append(words, w)
	}
	if err := wrong.join(); err != nil {
		return nil, err
	}
	return &List{build(words)}, nil
}

func newWord(e Entry) (word, error) {
	bare, before := strings.CutPrefix(e.Text, "*")
	bare, after := strings.CutSuffix(bare, "*")
	letters := appendLetters(nil, bare)
	switch {
	case !utf8.ValidString(e.Text):
		return word{}, fmt.Errorf("%q is not UTF-8", e.Text)
	case strings.ContainsFunc(e.Text, unicode.IsControl):
		return word{}, fmt.Errorf("%q has a line break, or another control character", e.Text)
	case len(letters) == 0:
		return word{}, fmt.Errorf("%q has no letters", e.Text)
	case len(letters) > MaxWordRunes:
		return word{}, fmt.Errorf("%q has %d letters, want at most %d", e.Text, len(letters), MaxWordRunes)
	}
	w := word{letters: make([]rune, len(letters)), action: e.Action, text: e.Text, before: before, after: after}
	for i, l := range letters {
		w.letters[i] = l.r
	}
	return w, nil
}

// Verdict is what a list says of a text.
type Verdict struct {
	Action Action   // the strongest one of its words; 0: it has none
	Words  []string // some of them, as the list has them
	Text   string   // what is to be sent
}

// place is a part of a text.
type place struct{ from, to int }

// Check says what becomes of a text.
func (l *List) Check(text string) Verdict { return l.check(text, 0, false) }

// check leaves the text before an offset as it is. Of a word that markup joins across that offset, it replaces the rest.
func (l *List) check(text string, from int, markdown bool) Verdict {
	v, hidden := l.search(text, from, markdown)
	if v.Action != Replace {
		return v
	}
	if v.Text = hide(text, hidden); markdown { // where the stars are emphasis, they can join another word
		if again, _ := l.search(v.Text, from, true); again.Action >= Replace {
			v.Action, v.Text = Refuse, text
		}
	}
	return v
}

// search returns the verdict on a text from an offset on, and the places to hide.
func (l *List) search(text string, from int, markdown bool) (v Verdict, hidden []place) {
	v.Text = text
	found := func(w *word, p place, offset int) {
		if offset+p.to <= from {
			return
		}
		v.Action = max(v.Action, w.action)
		if len(v.Words) < maxNamed && !slices.Contains(v.Words, w.text) {
			v.Words = append(v.Words, w.text)
		}
		if w.action == Replace {
			hidden = append(hidden, place{max(offset+p.from, from), offset + p.to})
		}
	}
	var room [256]letter // most texts are shorter
	letters := appendLetters(room[:0], text[from:])
	l.find(letters, func(w *word, first, end int) { found(w, placeOf(letters, first, end, len(text)-from), from) })
	start := max(0, from-maxLookBack)
	for _, glyphs := range renderings(text[start:], markdown) {
		l.findRendered(glyphs, func(w *word, p place) { found(w, p, start) })
	}
	return v, hidden
}

// placeOf is where a text of some bytes has the letters from one to before another.
func placeOf(letters []letter, from, to, bytes int) place {
	p := place{int(letters[from].at), bytes}
	for ; to < len(letters); to++ { // several letters may come from one character
		if letters[to].at > letters[to-1].at {
			p.to = int(letters[to].at)
			break
		}
	}
	return p
}

// hide puts stars in the place of words. Words that overlap are one.
func hide(text string, places []place) string {
	slices.SortFunc(places, func(a, b place) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	var b strings.Builder
	done := 0
	for i := 0; i < len(places); {
		p := places[i]
		for i++; i < len(places) && places[i].from < p.to; i++ {
			p.to = max(p.to, places[i].to)
		}
		b.WriteString(text[done:p.from])
		b.WriteString(Stars)
		done = p.to
	}
	b.WriteString(text[done:])
	return b.String()
}
