package main

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/wire"
)

// userMessage formats an error for the terminal. It rewrites each [wire.Error] (an error that a node returned) as "text
// (code)", which omits the internal name of the request. The code is kept because scripts match on it.
func userMessage(err error) string {
	text := err.Error()
	for _, e := range wireErrors(err) {
		what := e.Text
		if what == "" {
			what = strings.ReplaceAll(e.Code.String(), "_", " ")
		}
		text = strings.Replace(text, e.Error(), fmt.Sprintf("%s (%v)", what, e.Code), 1)
	}
	return text
}

// wireErrors returns all wire errors in err's tree.
func wireErrors(err error) []*wire.Error {
	switch e := err.(type) { //nolint:errorlint // it walks the tree itself
	case *wire.Error:
		return []*wire.Error{e}
	case interface{ Unwrap() error }:
		return wireErrors(e.Unwrap())
	case interface{ Unwrap() []error }:
		var all []*wire.Error
		for _, one := range e.Unwrap() {
			all = append(all, wireErrors(one)...)
		}
		return all
	default:
		return nil
	}
}
