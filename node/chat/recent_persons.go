package chat

import (
	"sync"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	keepPersons = 3 * time.Second
	// maxPersonBytes bounds what a node keeps. Beyond it, the watches of people read for themselves.
	maxPersonBytes = 8 << 20
	personOverhead = 256 // the bytes of a person beside their texts
)

// recentPersons keeps what new chat lists have read of their peers for a moment, because an app that shows
// a list watches those users next. A person holds only for their reader, and until their profile feed
// moves on. The zero value is empty.
type recentPersons struct {
	mu       sync.Mutex
	byReader map[profileKey]*personsRead
	bytes    int
}

// personsRead is the result of one read. It never changes.
type personsRead struct {
	widest state.Audience // the app's setting at the time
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
	time.AfterFunc(keepPersons, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.bytes -= size; r.byReader[reader] == read {
			delete(r.byReader, reader)
		}
	})
}

// of returns what was last read for a reader, unless the app's setting has changed since.
func (r *recentPersons) of(reader profileKey, widest state.Audience) map[wire.UserID]*state.Person {
	r.mu.Lock()
	defer r.mu.Unlock()
	if read := r.byReader[reader]; read != nil && read.widest == widest {
		return read.byUser
	}
	return nil
}
