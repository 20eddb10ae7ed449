package state

import "github.com/quorate/quorate/shard/kernel"

// rowTable declares every kind of row in a shard's state, indexed by the table byte of its key.
// Erasure, deletion of a conversation, retention and restore are driven by it; [rowKind] explains
// the columns. Other packages keep their table bytes unexported, so those are numbers here, and a
// test compares them with the source.
//
// What an existing row says cannot be changed without a format level: replicas of older releases
// apply the same commands and must write the same bytes.
//
//nolint:gochecknoglobals // a lookup table
var rowTable = [256]rowKind{
	// Conversations.
	tableHead: {
		name: "Head", owner: ownerConversation, restore: restoreLast,
		user:         userRule{owns: journalNamesUser, remove: eraseFromJournal},
		conversation: rule{keepTombstone, "the id must never be used again"},
		retention:    kept("it records how far the messages are trimmed"),
	},
	tableInfo: {
		name: "Info", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInInfo, afterAnonymize: anonymizeCreator},
		conversation: rule{action: deleteLast},
		retention:    kept("it is the policy, name and properties"),
	},
	tableMember: {
		name: "Member", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser, remove: eraseMember},
		conversation: rule{action: deleteAsRange},
		retention:    kept("it is about a user, not about a message"),
	},
	tableMessage: {
		name: "Message", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInMessage, afterAnonymize: eraseOwnMessage},
		conversation: rule{action: deleteAsRange},
		retention:    rule{trimByOwnCode, "from the old floor on"},
		scrub:        (*scrubber).orphanedQuote,
	},
	tableEntry: {
		name: "Entry", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInEntry},
		conversation: rule{action: deleteAsRange},
		retention:    rule{trimByOwnCode, "up to the offset of the last trimmed message"},
		scrub:        (*scrubber).erasedChange,
	},
	tableException: {
		name: "Exception", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyBeginsWithUser},
		conversation: rule{action: deleteAsRange},
		retention:    rule{trimByOwnCode, "all but each user's last, which holds the running sum"},
	},
	tableRecalled: {
		name: "Recalled", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInRecalled},
		conversation: rule{action: deleteAsRange},
		retention:    rule{action: trimBySequence},
	},
	tableMention: {
		name: "Mention", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyBeginsWithUser},
		conversation: rule{action: deleteAsRange},
		retention:    rule{trimByOwnCode, "with its message"},
	},
	tableMentionAll: {
		name: "MentionAll", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{note: "it names the sender, and is deleted when their message is emptied"},
		conversation: rule{action: deleteAsRange},
		retention:    rule{trimByOwnCode, "with its message"},
	},
	tableCursor: {
		name: "Cursor", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser},
		conversation: rule{action: deleteAsRange},
		retention:    kept("it is about a user, not about a message"),
	},
	tableBlocked: {
		name: "Blocked", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser},
		conversation: rule{action: deleteAsRange},
		retention:    kept("it is about a user, not about a message"),
	},
	tableImported: {
		name: "Imported", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it maps a message id to a sequence"),
		conversation: rule{action: deleteAsRange},
		retention:    rule{trimByOwnCode, "with its message"},
	},
	tableToken: {
		name: "Token", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInResult},
		conversation: rule{keepUntilErased, "a retry of the last commands must find its result"},
		retention:    rule{expireByTimer, "a timer deletes it when retries are no longer recognised"},
		scrub:        (*scrubber).storedResponse,
	},
	tableDay: {
		name: "Day", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a sequence"),
		conversation: rule{deleteByOwnCode, "its key begins with the day, so the days are found from the messages"},
		retention:    rule{trimByOwnCode, "with the day's last message"},
	},
	tableBanned: {
		name: "Banned", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser, remove: eraseBan, names: usersInBan},
		conversation: rule{action: deleteAsRange},
		retention:    kept("a ban lasts until it is lifted, or until its own timer is due"),
		scrub:        (*scrubber).banReason,
	},
	tableMuted: {
		name: "Muted", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser, remove: eraseMute},
		conversation: rule{action: deleteAsRange},
		retention:    rule{expireByTimer, "a timer deletes a mute that has an end"},
	},
	tableDeviceCursor: {
		name: "DeviceCursor", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyBeginsWithUser},
		conversation: rule{action: deleteAsRange},
		retention:    kept("it is about a user, not about a message"),
	},
	tableRandomToken: {
		name: "RandomToken", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInResult},
		conversation: rule{keepUntilErased, "a retry of the last commands must find its result"},
		retention:    rule{expireByTimer, "a timer deletes it when retries are no longer recognised"},
		scrub:        (*scrubber).storedResponse,
	},
	tableBrought: {
		name: "Brought", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsByteAndUser},
		conversation: rule{action: deleteIfImported},
		retention:    kept("it is about a user, not about a message"),
	},
	tableImportBase: {
		name: "ImportBase", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds times, column names and digests"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about the conversation, not about a message"),
	},
	tableReplaced: {
		name: "Replaced", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a time and digests"),
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tableUndo: {
		name: "Undo", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: undoIsUsers, names: usersInUndo, note: "a former text is deleted when its message is emptied"},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{trimByOwnCode, "a former text goes with its message, and a timer deletes every row after undoMillis"},
	},
	tableAside: {
		name: "Aside", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: asideIsUsers, afterRemove: uncount},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tableStream: {
		name: "Stream", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{note: "it holds the sender's text, and is deleted when their message is emptied"},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tableScheduled: {
		name: "Scheduled", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyBeginsWithUser, names: usersInScheduled},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it ends when it is sent or cancelled, or a week after it has failed"),
	},
	tableDisappeared: {
		name: "Disappeared", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds two sequences"),
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tableSearchFilter: {
		name: "SearchFilter", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{note: "it has hashes of senders and texts, and is deleted when one of its messages is anonymized"},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tablePinned: {
		name: "Pinned", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it is a marker"),
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tableHidden: {
		name: "Hidden", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyBeginsWithUser},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{trimByOwnCode, "with its message, if it was hidden at level 11 and trimCopies reaches it; else when the member hides another, or leaves"},
	},
	tableApplicant: {
		name: "Applicant", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsByteAndUser, names: usersInApplication},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about a user, not about a message"),
		scrub:        (*scrubber).decisionReason,
	},
	tableDirectory: {
		name: "Directory", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it is a marker"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about the conversation, not about a message"),
	},
	tableInviteLink: {
		name: "InviteLink", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: inviteIsUsers},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{expireByTimer, "a timer deletes a link that has an end"},
	},
	tableInvitation: {
		name: "Invitation", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: inviteIsUsers},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{expireByTimer, "a timer deletes it when it expires, also if it was declined"},
	},
	tableOfficer: {
		name: "Officer", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about a user, not about a message"),
	},
	tableRank: {
		name: "Rank", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsByteAndUser},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about a user, not about a message"),
	},
	tableCall: {
		name: "Call", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{names: usersInCall, afterAnonymize: cancelErased},
		conversation: rule{action: deleteIfPresent},
		retention:    rule{expireByTimer, "a day after it stops ringing, or after the retention period if that is shorter"},
	},
	tableThread: {
		name: "Thread", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a sequence"),
		conversation: rule{action: deleteIfPresent},
		retention:    rule{action: trimBySequence},
	},
	tableUnreadThread: {
		name: "UnreadThread", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyBeginsWithUser},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it holds two sequences, and is deleted when the user reads on"),
	},
	tableTopic: {
		name: "Topic", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a sequence"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it ends with its topic"),
	},
	tableTopicSettings: {
		name: "TopicSettings", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about a user, not about a message"),
	},
	tableJoinMark: {
		name: "JoinMark", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a sequence and an offset"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about memberships, not about a message"),
	},
	tableNotes: {
		name: "Notes", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a version"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is one counter"),
	},
	tableDirty: {
		name: "Dirty", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds a number"),
		conversation: rule{keepUntilErased, "the leader clears it within seconds"},
		retention:    kept("the leader clears it within seconds"),
	},
	tableRoomSettings: {
		name: "RoomSettings", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds only numbers"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about the conversation, not about a message"),
	},
	tableAttribute: {
		name: "Attribute", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: attributeIsUsers, afterRemove: logAttributeErased},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about the conversation, not about a message"),
	},
	tableCounters: {
		name: "Counters", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("it holds sums, not who added to them"),
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about the conversation, not about a message"),
	},
	tableLastSent: {
		name: "LastSent", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: keyIsUser},
		conversation: rule{action: deleteIfPresent},
		retention:    kept("it is about a user, not about a message"),
	},
	tableMerged: {
		name: "Merged", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: mergedIsUsers, names: usersInMerged},
		conversation: rule{deleteIfPresent, "if reports hold files of the conversation, it stays until the row of its file is deleted"},
		retention:    kept("it is unreadable without its message, and is deleted with the row of its file"),
	},
	tableFile: {
		name: "File", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: fileIsUsers},
		conversation: rule{keepUntilErased, "it is unreadable at once, and the leader drops it after removing its content"},
		retention:    kept("it is unreadable without its message, and the leader drops it after removing its content"),
	},
	tableHold: {
		name: "Hold", owner: ownerConversation, restore: restoreFirst,
		user:         namesNoUser("its key has the ids of a file and a report"),
		conversation: rule{keepUntilErased, "the evidence outlives the conversation until the report is decided"},
		retention:    kept("it ends with the report's decision, or with the row of its file"),
	},
	tableBond: {
		name: "Bond", owner: ownerConversation, restore: restoreFirst,
		user:         userRule{owns: bondHasUser},
		conversation: kept("a friendship or block outlives the direct chat"),
		retention:    kept("it is about a user, not about a message"),
	},

	// Users.
	tableUser: {
		name: "User", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser, note: "its numbers stay under a hash of the id: see eraseUser"},
		conversation: notOfConversation(),
		retention:    kept("it holds offsets, and the time from which access tokens are valid"),
	},
	tableUserEntry: {
		name: "UserEntry", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser, names: usersInEntry},
		conversation: kept("the log must have no gaps"),
		retention:    kept("the log is capped at maxUserEntries instead"),
		scrub:        (*scrubber).joinRequestText,
	},
	tableMembership: {
		name: "Membership", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser, names: usersInMembership},
		conversation: kept("it becomes a tombstone, so that a late outbox row changes nothing"),
		retention:    kept("it is not about a message"),
	},
	tableUserInvitation: {
		name: "UserInvitation", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: kept("it holds only the id, lists leave it out, and it expires"),
		retention:    rule{expireByTimer, "a timer deletes it when the invitation expires"},
	},
	tableUserBlock: {
		name: "UserBlock", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: kept("only the user lifts a block"),
		retention:    kept("it is not about a message"),
	},
	tableImportedBlock: {
		name: "ImportedBlock", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: kept("so is the block"),
		retention:    kept("it is not about a message"),
	},
	tableUserToken: {
		name: "UserToken", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: notOfConversation(),
		retention:    rule{expireByTimer, "a timer deletes it when retries are no longer recognised"},
	},
	tableTag: {
		name: "Tag", owner: ownerUser, restore: restoreNever,
		user:         userRule{owns: rootIsUser},
		conversation: notOfConversation(),
		retention:    kept("it ends with its session"),
	},
	tableDevices: {
		name: "Devices", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: notOfConversation(),
		retention:    kept("it is capped at MaxDevices instead"),
	},
	tableWill: {
		name: "Will", owner: ownerUser, restore: restoreNever,
		user:         userRule{owns: rootIsUser},
		conversation: kept("it ends with its session"),
		retention:    kept("it ends with its session"),
		scrub:        (*scrubber).willMention,
	},
	tableRoom: {
		name: "Room", owner: ownerUser, restore: restoreNever,
		user:         userRule{owns: rootIsUser},
		conversation: kept("it ends when the user leaves the room"),
		retention:    kept("it ends when the user leaves, or by a timer after their session is lost"),
	},
	tableMembershipOrder: {
		name: "MembershipOrder", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: rule{deleteThroughOutbox, "when the user's slot learns that the membership has ended"},
		retention:    kept("it is not about a message"),
	},
	tableBroadcast: {
		name: "Broadcast", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: kept("it is a cursor in the app's broadcasts"),
		retention:    kept("it is not about a message"),
	},
	tableUserRandomToken: {
		name: "UserRandomToken", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: notOfConversation(),
		retention:    rule{expireByTimer, "a timer deletes it when retries are no longer recognised"},
	},
	tableLists: {
		name: "Lists", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: listRowIsUsers},
		conversation: rule{deleteThroughOutbox, "the chat leaves the list with its draft; its version stays"},
		retention:    kept("it holds counts and settings, no messages"),
		scrub:        (*scrubber).draft,
	},
	tableUserCalls: {
		name: "UserCalls", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: rule{deleteThroughOutbox, "from format level 18; before, it holds only the id, and expires"},
		retention:    rule{expireByTimer, "when no call can ring any more"},
	},
	tableCard: {
		name: "Card", owner: ownerUser, restore: restoreFirst,
		user:         userRule{owns: rootIsUser},
		conversation: notOfConversation(),
		retention:    kept("it is the profile"),
	},
	tableOnline: {
		name: "Online", owner: ownerUser, restore: restoreNever,
		user:         userRule{owns: rootIsUser},
		conversation: notOfConversation(),
		retention:    kept("it ends with the user's last session"),
	},

	// Indexes and counters of a slot.
	tableUnique: {
		name: "Unique", owner: ownerApp, restore: restoreFirst,
		user:         namesNoUser("its key is a hash of the member set"),
		conversation: kept("it holds only ids; the next lookup drops a candidate that is gone"),
		retention:    kept("it is not about a message"),
	},
	tableActiveUsers: {
		name: "ActiveUsers", owner: ownerApp, restore: restoreFirst,
		user:         namesNoUser("it holds counters"),
		conversation: notOfConversation(),
		retention:    kept("it is capped at ActiveDays instead"),
	},
	tableAudit: {
		name: "Audit", owner: ownerShard, restore: restoreNoApp,
		user:         userRule{mayRemain: true, note: "the node replaces the id with PseudonymizeAudit"},
		conversation: kept("it records who read or deleted the conversation"),
		retention:    kept("AppendAudit drops entries by their age and number"),
	},
	tableBegin: {
		name: "Begin", owner: ownerShard, restore: restoreNoApp,
		user:         namesNoUser("it holds an offset"),
		conversation: notOfConversation(),
		retention:    kept("new logs must keep starting behind the skipped offsets"),
	},

	// Package document: objects of an app's own classes.
	0x30: {
		name: "document.Document", owner: ownerApp, restore: restoreFirst,
		user:         userRule{mayRemain: true, note: "the node deletes the account, devices, files, pushes and reports; the app's own objects stay"},
		conversation: kept("the node deletes the reports about an erased conversation"),
		retention:    kept("the app deletes its objects"),
	},
	0x31: {
		name: "document.Value", owner: ownerApp, restore: restoreFirst,
		user:         userRule{mayRemain: true, note: "it names an object, and is freed through the outbox when that is deleted"},
		conversation: notOfConversation(),
		retention:    kept("it ends with its object"),
	},
	0x32: {
		name: "document.Void", owner: ownerApp, restore: restoreFirst,
		user:         namesNoUser("its key is a hash"),
		conversation: notOfConversation(),
		retention:    rule{expireByTimer, "a timer deletes it when no late save can carry the claim"},
	},
	0x3d: {
		name: "document.Tombstone", owner: ownerApp, restore: restoreFirst,
		user:         namesNoUser("its key is a hash"),
		conversation: notOfConversation(),
		retention:    kept("any later import may have the object"),
	},
	0x33: {
		name: "document.Token", owner: ownerApp, restore: restoreFirst,
		user:         userRule{mayRemain: true, note: "a refused claim names the object that holds the value, until the row expires"},
		conversation: notOfConversation(),
		retention:    rule{expireByTimer, "a timer deletes it when retries are no longer recognised"},
	},
	0x34: {
		name: "document.RandomToken", owner: ownerApp, restore: restoreFirst,
		user:         userRule{mayRemain: true, note: "as document.Token"},
		conversation: notOfConversation(),
		retention:    rule{expireByTimer, "a timer deletes it when retries are no longer recognised"},
	},
	0x35: {
		name: "document.Queue", owner: ownerApp, restore: restoreNever,
		user:         userRule{mayRemain: true, note: "it names its object, and ends with that object's last event"},
		conversation: notOfConversation(),
		retention:    kept("it ends with the last event"),
	},
	0x36: {
		name: "document.Event", owner: ownerApp, restore: restoreNever,
		user:         userRule{mayRemain: true, note: "the node drops the events of the account and its files, and anonymizes the caller in others; objects in them stay"},
		conversation: notOfConversation(),
		retention:    kept("it waits for delivery"),
	},
	0x37: {
		name: "document.Letter", owner: ownerApp, restore: restoreNever,
		user:         userRule{mayRemain: true, note: "as document.Event"},
		conversation: notOfConversation(),
		retention:    kept("an operator retries or drops a dead letter"),
	},

	// Package outlet: event delivery. These rows lie under the shard's first slot.
	0x50: {
		name: "outlet.Place", owner: ownerApp, restore: restoreNever,
		user:         namesNoUser("it holds offsets"),
		conversation: kept("it may hold the id until the cursor moves"),
		retention:    kept("it ends with its sink"),
	},
	0x51: {
		name: "outlet.Late", owner: ownerApp, restore: restoreNever,
		user:         namesNoUser("it holds an offset and the last error"),
		conversation: kept("it holds no messages, and event delivery removes it"),
		retention:    kept("it waits for delivery"),
	},
	0x52: {
		name: "outlet.Letter", owner: ownerApp, restore: restoreNever,
		user:         namesNoUser("it holds offsets and the last error"),
		conversation: kept("it holds no messages"),
		retention:    kept("an operator retries or drops a dead letter"),
	},

	// Package kernel.
	kernel.TableRecord: {
		name: "kernel.Record", owner: ownerShard, restore: restoreNoApp,
		user:         namesNoUser("it holds the applied index and the hash chain"),
		conversation: notOfConversation(),
		retention:    kept("a shard has one"),
	},
	0x70: {
		name: "kernel.Timer", owner: ownerApp, restore: restoreLast,
		user:         userRule{note: "it is deleted if the user owns the row that it names"},
		conversation: rule{deleteThroughOutbox, "that of a UserCalls row; any other stays, and does nothing when it is due"},
		retention:    rule{expireByTimer, "it is deleted when it is due"},
	},
	0x71: {
		name: "kernel.Outbox", owner: ownerApp, restore: restoreLast,
		user:         userRule{owns: noteNamesUser, note: "erasure waits until it is delivered: the target depends on it"},
		conversation: rule{deleteThroughOutbox, "it is delivered as usual"},
		retention:    kept("it waits for delivery"),
	},
	0x73: {
		name: "kernel.Inbox", owner: ownerApp, restore: restoreFirst,
		user:         userRule{owns: refIsUser},
		conversation: kept("it makes a repeated delivery harmless"),
		retention:    kept("it makes a repeated delivery harmless"),
	},
}
