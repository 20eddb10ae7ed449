package protocol

import (
	"strings"

	"github.com/quorate/quorate/wire/pb"
)

// A body has one text field, so that hooks, word lists, search and LeanCloud's SDKs see all of its text. Several text
// elements are joined with line breaks. The field Order then has one item for each element: one of these constants for
// an attachment, or the number of lines for a text.
const (
	orderFirst = -1 // the attachment at the top level
	orderMore  = 0  // the next attachment in More
)

// inOrder returns the elements as they were sent. It returns nil if there is no order, or if it
// does not fit, as after a hook has replaced the text.
func (t *typed) inOrder() (all []*pb.Element) {
	if len(t.Order) == 0 {
		return nil
	}
	first, more, lines := t.element(), t.More, strings.Split(t.Text, "\n")
	for _, item := range t.Order {
		var e *pb.Element
		switch {
		case item == orderFirst:
			e, first = first, nil
		case item == orderMore && len(more) > 0:
			e, more = more[0].element(), more[1:]
		case item > 0 && item <= len(lines):
			e, lines = &pb.Element{What: &pb.Element_Text{Text: strings.Join(lines[:item], "\n")}}, lines[item:]
		}
		if e == nil {
			return nil
		}
		all = append(all, e)
	}
	if first != nil || len(more)+len(lines) > 0 {
		return nil
	}
	return all
}
