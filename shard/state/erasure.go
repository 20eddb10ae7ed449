package state

import (
	"bytes"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Erasure names what is to be erased of an app: a user, or a conversation.
type Erasure struct {
	App          wire.AppID          `json:"app"`
	User         wire.UserID         `json:"user,omitempty"`
	Conversation wire.ConversationID `json:"conversation,omitempty"`
}

// Erased stands where an erased user's id stood. Nobody signs in as it: no id has a control character.
const Erased wire.UserID = "\x1aerased"

// Concerns tells whether a row has something of what is to be erased. An erasure is done when none has.
// The tombstone of a conversation does not count, and neither does what people have written about somebody.
func (e *Erasure) Concerns(key, value []byte) bool {
	if e.User != "" && !bytes.Contains(key, []byte(e.User)) && !bytes.Contains(value, []byte(e.User)) {
		return false
	}
	o, ok := OwnerOf(key)
	switch {
	case !ok || o.App != e.App:
		return false
	case e.User != "":
		return e.owns(&o, value) || !o.Timer && e.without(&o, value) != nil
	case e.Conversation == "" || o.Conversation != e.Conversation || o.Timer || o.table == tableBond:
		return false
	case o.table == tableHead:
		h, err := decodeHead(value)
		return err == nil && h.flags&headGone == 0
	default:
		return true
	}
}

// owns tells whether a row is the user's: mostly its key names them.
func (e *Erasure) owns(o *RowOwner, value []byte) bool {
	switch o.table {
	case tableAside:
		return readAside(o.rest, value).user == e.User
	case tableBond:
		var b bond
		return decodeRow(value, &b) == nil && (b.Sides[0].User == e.User || b.Sides[1].User == e.User)
	case tableDesk:
		return o.User == e.User || bytes.Equal(o.rest, append([]byte{deskContact}, e.User...))
	case tableMember, tableCursor, tableBlocked, tableBanned, tableMuted, tableOfficer:
		return string(o.rest) == string(e.User)
	case tableException, tableMention, tableDeviceCursor, tableHidden:
		return bytes.HasPrefix(o.rest, kernel.AppendShort(nil, e.User))
	case tableBrought, tableApplicant:
		return len(o.rest) > 0 && string(o.rest[1:]) == string(e.User)
	default:
		return o.User == e.User || o.Ref.User == e.User
	}
}

// An aside is a row beside a message, as far as it is a user's.
type aside struct {
	seq   wire.Seq
	what  byte
	emoji string
	user  wire.UserID // empty: nobody's
}

func readAside(rest, value []byte) aside {
	in := bin.NewReader(rest)
	a := aside{seq: wire.Seq(in.Uint64()), what: in.Byte()}
	switch a.what {
	case asideReaction:
		a.emoji = string(in.Take(int(in.Byte())))
		a.user = wire.UserID(in.Rest())
	case asideReceipt:
		a.user = wire.UserID(in.Rest())
	case asideExtension:
		if row := new(extensionRow); decodeRow(value, row) == nil {
			a.user = row.By
		}
	}
	return a
}

// without returns a value with [Erased] for the user; nil: it does not name them.
func (e *Erasure) without(o *RowOwner, value []byte) []byte {
	one, lists, encode := usersIn(o, value)
	named := false
	for _, list := range lists {
		for i := range list {
			one = append(one, &list[i])
		}
	}
	for _, u := range one {
		if *u == e.User {
			*u, named = Erased, true
		}
	}
	if !named {
		return nil
	}
	return encode()
}

// unsaid takes from an entry the words of who is erased, if it has some.
func unsaid(e *Entry) *Entry {
	switch {
	case e.Kind == EntryContact && slices.Contains(e.Users, Erased), e.Actor == Erased && (e.Kind == EntryApplied || e.Kind == EntryDecided):
		e.Reason = ""
	case e.Kind == EntryExtended && e.Actor == Erased:
		e.Changed = encodeRow(&extensionList{})
	}
	return e
}

// usersIn decodes a value, and returns where it names users and how it is written again.
//
//nolint:gocyclo // a flat table
func usersIn(o *RowOwner, value []byte) (one []*wire.UserID, lists [][]wire.UserID, encode func() []byte) {
	switch o.table {
	case tableMessage:
		if m, err := decodeMessage(o.Conversation, 0, value); err == nil {
			if m.More != nil {
				one = append(one, &m.More.Editor)
			}
			return append(one, &m.From), append(lists, m.Mentions, m.Targets), func() []byte { return appendMessage(nil, m) }
		}
	case tableEntry, tableUserEntry:
		if e, err := decodeEntryRow(0, value); err == nil {
			return append(one, &e.Actor), append(lists, e.Users), func() []byte { return appendEntryRow(nil, unsaid(e)) }
		}
	case tableInfo:
		if info, err := decodeInfo(value); err == nil {
			return append(one, &info.Creator), nil, func() []byte { return appendInfo(nil, &info) }
		}
	case tableRecalled:
		if r, err := decodeRecalled(value); err == nil {
			return append(one, &r.from), append(lists, r.targets), func() []byte { return appendRecalled(nil, r) }
		}
	case tableBanned:
		if r, err := decodeBannedRow(value); err == nil {
			return append(one, &r.By), nil, func() []byte { return r.encode(nil) }
		}
	case tableApplicant:
		if a := new(Application); decodeRow(value, a) == nil {
			return append(one, &a.By), nil, func() []byte { return encodeRow(a) }
		}
	case tableMembership:
		if r, err := decodeMembershipRow(value); err == nil {
			return append(one, &r.By), nil, func() []byte { return r.encode(nil) }
		}
	case tableToken, tableRandomToken:
		if r, err := kernel.AnswerIn(value); err == nil {
			for i := range r.Users {
				one = append(one, &r.Users[i].User)
			}
			return one, nil, func() []byte { return kernel.WithAnswer(value, &r) }
		}
	}
	return nil, nil, nil
}
