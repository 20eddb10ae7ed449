// Package pcre parses and matches regular expressions in PCRE syntax, which LeanCloud inherits from MongoDB.
//
// [Translate] rewrites an expression for package regexp/syntax. Constructs that Go syntax cannot express
// (lookaround, backreferences, atomic groups) become named groups that serve as markers. An expression without such
// groups runs on a linear-time [NFA]; the others run on a backtracking [Program].
//
// Backtracking can take exponential time. The available libraries bound it with a timer, which
// would make the answer depend on the machine's load. A Program counts its steps instead, so the
// same expression and text always give the same result at the same cost.
package pcre
