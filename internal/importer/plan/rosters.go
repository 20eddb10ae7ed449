package plan

import (
	"github.com/quorate/quorate/internal/importer/format"
	"github.com/quorate/quorate/internal/importer/reader"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Roster is what the files say about the members of a conversation.
type Roster struct {
	Conversation wire.ConversationID
	At           reader.Position      // of its first record
	Complete     bool                 // see [format.Conversation.CompleteMembers]
	Named        map[wire.UserID]bool // if it is complete: the users with a member record, even a deleted one
}

// Rosters visits the conversations that may have a member list, and that the files do not delete.
func (p *Plan) Rosters(visit func(*Roster) error) error {
	var current *Roster
	var root string
	finish := func() error {
		if current == nil {
			return nil
		}
		return visit(current)
	}
	conversation, member := format.TypeOf(&format.Conversation{}), format.TypeOf(&format.Member{})
	err := p.Each(conversationStage, func(e *Entry) error {
		if e.Root != root {
			if err := finish(); err != nil {
				return err
			}
			root, current = e.Root, nil
			if id := wire.ConversationID(root); !state.IsPair(id) && (e.Type != conversation || !e.deleted) {
				current = &Roster{Conversation: id, At: p.Position(e), Named: map[wire.UserID]bool{}}
			}
		}
		if current != nil && (e.Type == conversation || e.Type == member && current.Complete) {
			return current.add(e.Line)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return finish()
}

func (r *Roster) add(line []byte) error {
	record, err := format.Parse(line)
	switch record := record.(type) {
	case *format.Conversation:
		r.Complete = record.CompleteMembers
	case *format.Member:
		r.Named[record.User] = true
	}
	return err
}

// Member returns the user whose membership, read position or chat settings the entry stores, or "".
func (e *Entry) Member() wire.UserID {
	switch format.Types[e.Type].Name {
	case "member", "read", "chat":
		return e.actor
	default:
		return ""
	}
}

// note maintains [Plan.Newest] and [Plan.HasCompleteMembers].
func (p *Plan) note(record format.Record) {
	switch r := record.(type) {
	case *format.Conversation:
		p.Newest, p.HasCompleteMembers = max(p.Newest, r.Created, r.Updated), p.HasCompleteMembers || r.CompleteMembers
	case *format.Message:
		p.Newest = max(p.Newest, r.Time, r.Edited)
	case *format.Member:
		p.Newest = max(p.Newest, r.Joined)
	case *format.Read:
		p.Newest = max(p.Newest, r.Time)
	case *format.User:
		p.Newest = max(p.Newest, r.Updated)
	}
}
