// Package pcre reads regular expressions in the dialect of PCRE, which LeanCloud has from MongoDB.
//
// [Translate] rewrites one for package regexp/syntax. What that package cannot express (lookaround,
// backreferences, atomic groups) becomes a named group that stands for it. An expression without
// such groups runs on a linear-time [NFA]; the others run on a backtracking [Program].
//
// Backtracking can take exponential time. The available libraries bound it with a timer, which
// would make the answer depend on the machine's load. A Program counts its steps instead, so the
// same expression and text always give the same result at the same cost.
package pcre
