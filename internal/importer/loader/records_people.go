package loader

import "context"

// peopleRecords decides the lines whose root is a user.
func (t *taking) peopleRecords(_ context.Context, _ *Batch, lines []*recordLine, _ userSet) {
	for _, l := range lines {
		l.refuse("this release does not import records about users")
	}
}
