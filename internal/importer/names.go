package importer

import (
	"hash/maphash"
	"sync"
)

// names remembers texts in little memory: 8 bytes for each, about twice that with the map.
type names struct {
	seed maphash.Seed
	mu   sync.Mutex
	seen map[uint64]struct{}
}

func newNames() *names { return &names{seed: maphash.MakeSeed(), seen: map[uint64]struct{}{}} }

func (n *names) add(name string) { n.addNew(name) }

// addNew reports whether the name was not there before.
func (n *names) addNew(name string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	before := len(n.seen)
	n.seen[maphash.String(n.seed, name)] = struct{}{}
	return len(n.seen) > before
}

func (n *names) has(name string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	_, ok := n.seen[maphash.String(n.seed, name)]
	return ok
}
