package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// closeRefused closes a view (a snapshot of the store) and returns the refusal. If reading from the view has failed,
// closeRefused returns the read error instead.
func closeRefused(v *kernel.View, refused *kernel.RefusedError) error {
	if err := v.Close(); err != nil {
		return err
	}
	return refused
}

// Groups has the queries about a conversation's members, invites, join requests, bans and topics.
type Groups struct{ *source }

// Paging selects up to Limit users whose ids are greater than After. If After is empty, the page starts at the first
// user.
type Paging struct {
	After wire.UserID
	Limit int
}

// appendToPage appends an item to a page and returns true. If the page is full, it sets *more and returns false.
func appendToPage[T any](page *[]T, more *bool, p Paging, item T) bool {
	if *more = len(*page) >= p.Limit; !*more {
		*page = append(*page, item)
	}
	return !*more
}

// Queries is the read side of a [State]. Each query reads a consistent snapshot at one applied index. Queries is safe
// for concurrent use.
type Queries struct {
	*source
	Listings
}

// Listings has the queries that return lists: a conversation's banned or muted users, the changes since a time, and an
// app's conversations and messages.
type Listings struct{ *source }

// source holds the store and the caches that all queries share.
type source struct {
	*kernel.Source
	runs *runCache    // for [Listings.AppMessages]
	pace func() error // see [Listings.Paced]
}

// Paced returns a copy of s whose scans of all conversations can be throttled or canceled. Such a scan calls the
// function wait before each seek, and stops if wait returns an error.
func (s *Listings) Paced(wait func() error) *Listings {
	return &Listings{&source{Source: s.Source, runs: s.runs, pace: wait}}
}

func newQueries(rows *kernel.Source, cache *runCache) Queries {
	s := &source{Source: rows, runs: cache}
	return Queries{source: s, Listings: Listings{s}}
}

// eachInTable calls f with an app's rows of one table, slot by slot. In each slot the scan starts at the key that
// consists of the app's prefix and startSuffix. The key and the value that f receives become invalid as soon as f reads
// from v.
func (s *source) eachInTable(v *kernel.View, table byte, app wire.AppID, startSuffix []byte, f func(key, value []byte)) {
	var at, prefix []byte
	slot := s.Slots().First
	enter := func(next wire.Slot) {
		slot, prefix = next, kernel.AppendShort(kernel.AppendTable(prefix[:0], next, table), app)
		at = append(append(at[:0], prefix...), startSuffix...)
	}
	for enter(slot); ; {
		switch key, value := v.NextInTable(at); {
		case key == nil:
			return
		case kernel.KeySlot(key) != slot:
			enter(kernel.KeySlot(key))
		case bytes.HasPrefix(key, prefix):
			at = append(append(at[:0], key...), 0)
			f(key, value)
		case slot == s.Slots().Last:
			return
		default:
			enter(slot + 1)
		}
	}
}
