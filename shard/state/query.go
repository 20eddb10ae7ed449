package state

import (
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
