// Package plural makes English words agree with a number.
package plural

import "fmt"

// Of returns the number and the words that go with it: "1 line was", "2 lines were".
func Of[N int | int64](n N, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
