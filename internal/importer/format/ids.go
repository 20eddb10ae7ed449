package format

import "github.com/quorate/quorate/wire"

// Root names the owner of a record: a user or a conversation. The owner decides the record's shard.
type Root struct {
	User         wire.UserID
	Conversation wire.ConversationID
}

// OfUser is part of every record that belongs to a user.
type OfUser struct {
	User wire.UserID `json:"user" history:"key"` // The user's id.
}

// Root implements [Record].
func (o *OfUser) Root() Root { return Root{User: o.User} }

// InConversation is part of every record that belongs to a conversation.
type InConversation struct {
	Conversation wire.ConversationID `json:"conversation" history:"key"` // The conversation's id.
}

// Root implements [Record].
func (in *InConversation) Root() Root { return Root{Conversation: in.Conversation} }
