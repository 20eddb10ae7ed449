package kernel

import "github.com/quorate/quorate/mutant"

// Deferrer is implemented by [Subjects] that keep the newest responses to native tokens in a row which
// the commands write anyway. An instance's deferred responses have rising numbers, above all in its ring.
type Deferrer interface {
	// Deferred looks a token up among a subject's deferred responses. table is the subject's [Answers.Native].
	Deferred(table byte, s Scope, token *Token) Deferred
	// FlushDeferred passes all deferred responses of a subject to [Txn.StoreResponse], in order, and forgets them.
	FlushDeferred(s Scope)
}

// Deferred is what a [Deferrer] has of one client instance. The zero value is nothing.
type Deferred struct {
	Highest  uint64  // the number of its last response
	Stamp    int64   // and the time of that
	Response *Result // to the token, if it has that
}

// responseState is what is known of the current command's response.
type responseState struct {
	newest   bool // its token is native, and has its instance's highest number
	deferred bool
}

// DeferResponse reports whether the subject can keep the current command's response. If so, it must,
// and the command must succeed. Only a [Bundler] with its instance's highest number can.
func (t *Txn) DeferResponse() bool {
	t.response.deferred = t.response.newest && t.bundles.inCommand
	return t.response.deferred
}

// StoreResponse moves a deferred response into its instance's ring, where its 24 h begin anew.
func (t *Txn) StoreResponse(s Scope, tables Answers, token Token, r *Result) {
	m := tokenMemory{t: t, token: token, scope: s, Answers: tables}
	m.ring = m.findRing()
	m.addToRing(r)
}

func (t *Txn) deferred(table byte, s Scope, token *Token) Deferred {
	if t.core.deferrer == nil {
		return Deferred{}
	}
	d := t.core.deferrer.Deferred(table, s, token)
	if mutant.On(mutant.TokensExpireEarly) && d.Stamp+tokenLife() <= t.Stamp { // a planted bug, see package mutant
		return Deferred{}
	}
	return d
}

// lastDeferred returns the time of the last deferred response of a ring's instance, or 0.
func (t *Txn) lastDeferred(ringKey []byte) int64 {
	s, instance, err := SplitKey(ringKey)
	if err != nil {
		return 0
	}
	var token Token
	copy(token.Instance[:], instance)
	return t.deferred(KeyTable(ringKey), s, &token).Stamp
}
