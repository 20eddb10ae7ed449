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
	at     cursor // how far the list was searched; the end sets it to zero

	room, bytes int // the results that the page can still take, and the size of those that it has
}

// newNameSearch checks a request about items that have the fields up to last.
func newNameSearch(k *protocol.Checker, r nameRequest, kind cursorKind, last pb.SearchField) *nameSearch {
	s := &nameSearch{
		budget: budget{steps: maxListPages}, terms: parseTerms(k, r.GetQuery(), r.GetMatchAny()), fields: r.GetFields(),
		at: parseCursor(k, kind, r.GetAfter()), room: pageLimit(r.GetLimit()),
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

// admit counts a result, or reports that it belongs on the next page.
func (s *nameSearch) admit(result proto.Message) bool {
	if s.room == 0 || s.bytes >= pageBytes {
		return false
	}
	s.room, s.bytes = s.room-1, s.bytes+proto.Size(result)
	return true
}

// unreadable reports whether an error says that a conversation is no longer the user's.
func unreadable(err error) bool {
	return err != nil && slices.Contains([]wire.Code{wire.CodeNotFound, wire.CodeGone, wire.CodeNotMember, wire.CodeForbidden}, wire.CodeOf(err))
}
