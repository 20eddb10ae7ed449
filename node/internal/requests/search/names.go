package search

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// maxListPages is how many pages of a list one request reads.
const maxListPages = 100

// nameRequest is what the searches for friends, groups and members have in common.
type nameRequest interface {
	GetQuery() string
	GetMatchAny() bool
	GetFields() []pb.SearchField
	GetAfter() string
	GetLimit() uint32
}

// nameSearch filters a list that the caller could also page through, so it needs no access rules of its own.
type nameSearch struct {
	budget
	terms  *terms
	fields []pb.SearchField
	at     cursor // how far the list was searched; zero once the end is reached

	remaining, bytes int // how many more results the page can take, and the size of its results so far
}

// newNameSearch validates a request. It accepts the search fields up to and including last.
func newNameSearch(k *protocol.Checker, r nameRequest, kind cursorKind, last pb.SearchField) *nameSearch {
	s := &nameSearch{
		budget: budget{steps: maxListPages}, terms: parseTerms(k, r.GetQuery(), r.GetMatchAny()), fields: r.GetFields(),
		at: parseCursor(k, kind, r.GetAfter()), remaining: pageLimit(r.GetLimit()),
	}
	if len(s.terms.folded) == 0 {
		k.Fail(wire.CodeInvalid, "nothing to search for: give a query")
	}
	k.Count("fields", len(s.fields), 0)
	for _, f := range s.fields {
		if f < pb.SearchField_SEARCH_FIELD_ID || f > last {
			k.Fail(wire.CodeInvalid, "this search has no field %v", f)
		}
	}
	return s
}

// match tests an item's values, which are in the order of pb.SearchField.
func (s *nameSearch) match(values ...string) bool {
	for i := range values {
		if len(s.fields) > 0 && !slices.Contains(s.fields, pb.SearchField(i+1)) {
			values[i] = ""
		}
	}
	return s.terms.match(s.terms.fold(values...))
}

func (s *nameSearch) matchPerson(p *pb.Person, nickname string) bool {
	return s.match(p.GetUser(), p.GetProfile().GetName(), p.GetContact().GetRemark(), nickname)
}

// admit counts a result towards the page. It returns false if the result belongs on the next page.
func (s *nameSearch) admit(result proto.Message) bool {
	if s.remaining == 0 || s.bytes >= pageBytes {
		return false
	}
	s.remaining, s.bytes = s.remaining-1, s.bytes+proto.Size(result)
	return true
}

// unreadable reports whether an error means that the user can no longer read a conversation.
func unreadable(err error) bool {
	return err != nil && slices.Contains([]wire.Code{wire.CodeNotFound, wire.CodeGone, wire.CodeNotMember, wire.CodeForbidden}, wire.CodeOf(err))
}
