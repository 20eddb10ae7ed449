package chat

import (
	"sync"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	personsTTL = 3 * time.Second
	// maxPersonBytes bounds a node's cache. When it is full, people watches query the shards instead.
	maxPersonBytes = 8 << 20
	personOverhead = 256 // bytes per person, excluding strings
)

// recentPersons briefly caches the peer profiles that a new chat list has read, because an app usually watches those
// users next. An entry is valid only for the user who read it, and only until the peer's profile feed advances. The
// zero value is an empty cache.
type recentPersons struct {
	mu       sync.Mutex
	byReader map[profileKey]*personsRead
	bytes    int
}

// personsRead is the result of one read. It never changes.
type personsRead struct {
	widest state.Audience // the app's presence setting at the time of the read
	byUser map[wire.UserID]*state.Person
}

func (p *personsRead) size() (bytes int) {
	for _, one := range p.byUser {
		bytes += personOverhead + len(one.Name) + len(one.Avatar) + len(one.Status)
		for _, property := range one.Properties {
			bytes += len(property.Name) + len(property.Value)
		}
	}
	return bytes
}

func (r *recentPersons) keep(reader profileKey, read *personsRead) {
	size := read.size()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.bytes+size > maxPersonBytes {
		return
	}
	if r.byReader == nil {
		r.byReader = map[profileKey]*personsRead{}
	}
	r.byReader[reader] = read
	r.bytes += size
	time.AfterFunc(personsTTL, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.bytes -= size; r.byReader[reader] == read {
			delete(r.byReader, reader)
		}
	})
}

// of returns the profiles that a user last read, or nil if the app's presence setting has changed since.
func (r *recentPersons) of(reader profileKey, widest state.Audience) map[wire.UserID]*state.Person {
	r.mu.Lock()
	defer r.mu.Unlock()
	if read := r.byReader[reader]; read != nil && read.widest == widest {
		return read.byUser
	}
	return nil
}
