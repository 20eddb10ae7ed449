package words

import "slices"

// automaton finds all words of a list in one pass over a text. Its states are the beginnings of
// words, shorter ones first, so that the children of a state stand in a row, sorted by their last
// letter: state i has those from states[i].first to states[i+1].first.
type automaton struct {
	letters []rune // the last letter of each state; the first state is the empty beginning
	states  []state
	words   []word // sorted by their letters
}

type state struct {
	first  int32 // of its children
	fail   int32 // the longest state that is an end of this one
	word   int32 // the first word that is this state, plus 1; 0: none is
	second int32 // the longest state that is an end of this one, and a word; 0: there is none
}

// word is a word of the list.
type word struct {
	letters []rune
	action  Action
	text    string // as the list has it

	before, after bool // it may stand in a longer word, which begins before it or goes on after it
}

// size is how many letters the word has.
func (w *word) size() int { return len(w.letters) }

// span is the words that begin as a state does.
type span struct{ from, to int32 }

// build makes an automaton of words. It sorts them.
func build(words []word) *automaton {
	slices.SortStableFunc(words, func(a, b word) int { return slices.Compare(a.letters, b.letters) })
	a := &automaton{letters: []rune{0}, states: []state{{}}, words: words}
	spans := []span{{0, int32(len(words))}}
	for depth, next := 0, 0; next < len(spans); depth++ {
		for upto := len(spans); next < upto; next++ {
			spans = a.grow(spans, next, depth)
		}
	}
	a.states = append(slices.Clip(a.states), state{first: int32(len(spans))})
	a.letters = slices.Clip(a.letters)
	a.link()
	return a
}

// grow adds the children of a state.
func (a *automaton) grow(spans []span, s, depth int) []span {
	a.states[s].first = int32(len(spans))
	from, to := spans[s].from, spans[s].to
	for ; from < to && a.words[from].size() == depth; from++ {
		if a.states[s].word == 0 {
			a.states[s].word = from + 1
		}
	}
	for from < to {
		r, end := a.words[from].letters[depth], from+1
		for end < to && a.words[end].letters[depth] == r {
			end++
		}
		spans = append(spans, span{from, end})
		a.states, a.letters = append(a.states, state{}), append(a.letters, r)
		from = end
	}
	return spans
}

// link says where to go on from each state when no word does.
func (a *automaton) link() {
	for s := range len(a.states) - 1 {
		for child := a.states[s].first; child < a.states[s+1].first; child++ {
			fail := int32(0)
			if s != 0 {
				fail = a.next(a.states[s].fail, a.letters[child])
			}
			a.states[child].fail = fail
			a.states[child].second = fail
			if a.states[fail].word == 0 {
				a.states[child].second = a.states[fail].second
			}
		}
	}
}

// next is where a letter leads to.
func (a *automaton) next(s int32, r rune) int32 {
	for {
		from, to := a.states[s].first, a.states[s+1].first
		if i, ok := slices.BinarySearch(a.letters[from:to], r); ok {
			return from + int32(i)
		}
		if s == 0 {
			return 0
		}
		s = a.states[s].fail
	}
}

// find calls found for each word in a text that may stand there, with its place: from a letter to
// before another one.
func (a *automaton) find(text []letter, found func(w *word, from, to int)) {
	a.findAnywhere(text, func(w *word, from, to int) {
		if w.mayStand(text, from, to) {
			found(w, from, to)
		}
	})
}

// findAnywhere is find, also within longer words.
func (a *automaton) findAnywhere(text []letter, found func(w *word, from, to int)) {
	s := int32(0)
	for i, l := range text {
		s = a.next(s, l.r)
		for at := s; at != 0; at = a.states[at].second {
			if a.states[at].word == 0 {
				continue
			}
			for k := a.states[at].word - 1; ; k++ {
				w := &a.words[k]
				found(w, i+1-w.size(), i+1)
				if !a.repeats(k) {
					break
				}
			}
		}
	}
}

// repeats tells whether the word after this one has the same letters.
func (a *automaton) repeats(k int32) bool {
	return int(k)+1 < len(a.words) && slices.Equal(a.words[k].letters, a.words[k+1].letters)
}

// begun returns the length of the longest suffix of a text that is a prefix of a word.
func (a *automaton) begun(text []letter) (depth int) {
	s := int32(0)
	for _, l := range text {
		s = a.next(s, l.r)
	}
	for level := a.states[0].first; level <= s; level = a.states[level].first { // the first state of each depth
		depth++
	}
	return depth
}
