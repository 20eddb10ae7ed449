package plural

import "testing"

func TestOf(t *testing.T) {
	for n, want := range []string{"0 lines were", "1 line was", "2 lines were"} {
		if got := Of(n, "line was", "lines were"); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
