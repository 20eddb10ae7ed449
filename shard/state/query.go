package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// closeRefused ends a view with a refusal, or with what went wrong in reading.
func closeRefused(v *kernel.View, refused *kernel.RefusedError) error {
	if err := v.Close(); err != nil {
		return err
	}
	return refused
}

// Groups are the queries about who is in a conversation, wants in, or is kept out.
type Groups struct{ *source }

// Paging asks for up to Limit of the users after one; empty: from the first.
type Paging struct {
	After wire.UserID
	Limit int
}

// paged adds to a page, or says that there is more.
func paged[T any](page *[]T, more *bool, p Paging, one T) bool {
	if *more = len(*page) >= p.Limit; !*more {
		*page = append(*page, one)
	}
	return !*more
}

// Queries is the reading side of a [State]. Each query reads the rows of one
// applied index; any goroutine may ask.
type Queries struct {
	*source
	Listings
}

// Listings are the queries that list what has something in common: the users of a
// conversation who are kept out or muted, what has changed since a time, the
// conversations and the messages of an app.
type Listings struct{ *source }

// source is where queries read.
type source struct {
	*kernel.Source
	runs *runs
	pace func() error // see [Listings.Paced]
}

// Paced returns listings whose passes over all conversations call wait before each seek, and fail with its error.
func (s *Listings) Paced(wait func() error) *Listings {
	return &Listings{&source{Source: s.Source, runs: s.runs, pace: wait}}
}

func newQueries(rows *kernel.Source, past *runs) Queries {
	s := &source{Source: rows, runs: past}
	return Queries{source: s, Listings: Listings{s}}
}

// eachInTable calls f with an app's rows of one table, slot by slot. In each slot it starts where the
// key continues with from. The key and the value are valid until f uses the view.
func (s *source) eachInTable(v *kernel.View, table byte, app wire.AppID, from []byte, f func(key, value []byte)) {
	var at, prefix []byte
	slot := s.Slots().First
	enter := func(next wire.Slot) {
		slot, prefix = next, kernel.AppendShort(kernel.AppendTable(prefix[:0], next, table), app)
		at = append(append(at[:0], prefix...), from...)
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
