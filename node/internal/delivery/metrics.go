package delivery

import (
	"sync/atomic"

	"github.com/quorate/quorate/shard/outlet"
)

// Counts is what the replicas of a node have told, together.
type Counts struct {
	Told   atomic.Uint64 // entries that outlets took
	Failed atomic.Uint64 // calls of outlets that did not take everything
}

// stand takes the place as it is now.
func (t *dispatcher) stand(p outlet.Place) {
	t.place = p
	t.behind.Store(&p)
}

// Behind returns how many conversations are late, and how many letters there are, of all
// apps; none, if the replica does not lead.
func (r *Conversations) Behind() (late, letters int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, t := range r.dispatchers {
		if p := t.behind.Load(); p != nil {
			late, letters = late+int(p.Late), letters+int(p.Letters)
		}
	}
	return late, letters
}
