// Package words finds the words of an app's list in what its users write.
//
// A [List] is made once of all words, and then read by any number of goroutines. It goes
// through a text once, however many words it has:
//
//   - unicode_folding.go: a text as the letters that count, so that ＢＡＤ is bad;
//   - aho_corasick.go: which words are in a row of letters, and whole_words.go: which must stand alone;
//   - list.go: what becomes of a text for that;
//   - rendered_text.go and markdown.go: a text as clients show it;
//   - checked_text.go: the text within a message's body;
//   - file.go: a list as people save it, and formats.go: the formats that lists are published in.
//
// What always holds:
//
//   - A text that is valid UTF-8 stays so, and JSON stays JSON: of a message with elements
//     only the value of _lctext and the names of files change.
//   - What has no word of the list stays as it is, byte by byte.
//
// The automaton is Aho and Corasick's, and our own: of the libraries that tell where overlapping words
// are, the two that somebody looks after took 10 and 40 s to take in 50,000 words, Chinese ones among them, on
// the machine where this one takes a moment; and they know bytes, not letters.
package words
