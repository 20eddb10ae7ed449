package state

// [Entry.Expired] and [Entry.Login] mean something else in each kind of entry. These methods name
// the meanings, and return the zero value for an entry of another kind.

// EndsPast reports whether an [EntryPolicy] limits members to the messages since they joined.
func (e *Entry) EndsPast() bool { return e.Kind == EntryPolicy && e.Expired }

// ReactionRemoved reports whether an [EntryReacted] removes a reaction.
func (e *Entry) ReactionRemoved() bool { return e.Kind == EntryReacted && e.Expired }

// ExtensionsCleared reports whether an [EntryExtended] removed all extensions before its changes.
func (e *Entry) ExtensionsCleared() bool { return e.Kind == EntryExtended && e.Expired }

// Unpinned reports whether an [EntryPinned] unpins its message.
func (e *Entry) Unpinned() bool { return e.Kind == EntryPinned && e.Expired }

// ConversationGone reports whether the reason for an [EntryLeft] is that the conversation was destroyed or has expired.
func (e *Entry) ConversationGone() bool { return e.Kind == EntryLeft && e.Expired }

// RoomTimedOut reports whether the reason for an [EntryRoomLeft] is that the user's session was
// lost, and they did not return in time.
func (e *Entry) RoomTimedOut() bool { return e.Kind == EntryRoomLeft && e.Expired }

// JoinRefused reports whether an [EntryDecided] refuses the request to join.
func (e *Entry) JoinRefused() bool { return e.Kind == EntryDecided && e.Expired }

// Relation returns how the user of an [EntryContact] is now related to the log's owner.
func (e *Entry) Relation() Relation {
	if e.Kind != EntryContact {
		return 0
	}
	return Relation(e.Login)
}
