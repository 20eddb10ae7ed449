package native

import (
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/pb"
)

// chatEntry translates the entries of a conversation's log that came with format level 8, and bans.
func chatEntry(out *pb.LogEntry, e *state.Entry) {
	var id string
	if e.Message != nil {
		id = string(e.Message.ID)
	}
	switch seq := uint64(e.Target); e.Kind {
	case state.EntryBanned:
		out.What = &pb.LogEntry_Banned{Banned: &pb.BansChanged{Users: strs(e.Users), UntilMillis: e.Until}}
	case state.EntryUnbanned:
		out.What = &pb.LogEntry_Unbanned{Unbanned: &pb.BansChanged{Users: strs(e.Users)}}
	case state.EntryPolicy:
		out.What = &pb.LogEntry_PolicyChanged{PolicyChanged: &pb.Done{}}
	case state.EntryMemberChanged:
		out.What = &pb.LogEntry_MembersChanged{MembersChanged: &pb.MembersChanged{Users: strs(e.Users)}}
	case state.EntryReacted:
		r := e.Reaction()
		out.What = &pb.LogEntry_Reacted{Reacted: &pb.Reacted{Id: id, Seq: seq, Emoji: r.Emoji, Removed: e.Expired, Count: r.Count}}
	case state.EntryExtended:
		changed := extensions("", e.Target, state.DecodeExtensions(e.Changed))
		changed.Id, changed.Cleared = id, e.Expired
		out.What = &pb.LogEntry_Extended{Extended: changed}
	case state.EntryPinned:
		out.What = &pb.LogEntry_Pinned{Pinned: &pb.Pinned{Id: id, Seq: seq, Unpinned: e.Expired}}
	case state.EntryHidden:
		hidden := &pb.Hidden{}
		for _, seq := range e.Hidden() {
			hidden.Seqs = append(hidden.Seqs, uint64(seq))
		}
		out.What = &pb.LogEntry_Hidden{Hidden: hidden}
	case state.EntryCleared:
		out.What = &pb.LogEntry_Cleared{Cleared: &pb.Cleared{UptoSeq: uint64(e.Seq)}}
	default:
		personEntry(out, e)
	}
}

// personEntry is chatEntry for a user's log.
func personEntry(out *pb.LogEntry, e *state.Entry) {
	id, user := string(e.Conversation), ""
	if len(e.Users) > 0 {
		user = string(e.Users[0])
	}
	switch e.Kind {
	case state.EntryApplied:
		out.What = &pb.LogEntry_JoinRequested{JoinRequested: &pb.JoinRequest{Conversation: id, User: string(e.Actor), Text: e.Reason, AskedMillis: e.Until}}
	case state.EntryDecided:
		out.What = &pb.LogEntry_JoinDecided{JoinDecided: &pb.JoinRequest{
			Conversation: id, User: user, DecidedMillis: e.Until, Accepted: !e.Expired, By: string(e.Actor), Reason: e.Reason,
		}}
	case state.EntryContact:
		is := state.Relation(e.Login)
		c := &pb.Contact{User: user, Friend: is&state.RelationFriend != 0, Blocked: is&state.RelationBlocked != 0}
		if is&state.RelationSent != 0 {
			c.Sent = &pb.FriendRequest{}
		}
		if is&state.RelationReceived != 0 {
			c.Received = &pb.FriendRequest{Text: e.Reason}
		}
		out.What = &pb.LogEntry_ContactChanged{ContactChanged: c}
	case state.EntryProfile:
		out.What = &pb.LogEntry_ProfileChanged{ProfileChanged: &pb.Done{}}
	case state.EntrySettingsChanged:
		out.What = &pb.LogEntry_OwnChanged{OwnChanged: &pb.OwnChanged{
			Folders: e.Tag == state.OwnFolders, FriendLists: e.Tag == state.OwnFriendLists, RequestsRead: e.Tag == state.OwnRequestsRead,
		}}
	default: // a kind that clients need not know: its offset alone
	}
}

// Properties translates properties.
func Properties(all []state.Property) map[string][]byte {
	if len(all) == 0 {
		return nil
	}
	out := make(map[string][]byte, len(all))
	for _, p := range all {
		out[p.Name] = p.Value
	}
	return out
}

func member(m *state.Member) *pb.Member {
	out := &pb.Member{User: string(m.User), Role: pb.Role(m.Role), Nickname: m.Nickname, JoinedMillis: m.Joined, JoinedOffset: uint64(m.JoinedOffset)}
	if m.Muted {
		if out.MutedUntilMillis = m.MutedUntil; m.MutedUntil == 0 {
			out.MutedUntilMillis = -1
		}
	}
	if m.More != nil {
		out.Title, out.Properties = m.More.Title, Properties(m.More.Properties)
	}
	return out
}

// pageOf translates a page, and says where the next one begins.
func pageOf[T, P any](page []T, more bool, one func(*T) (P, string)) (out []P, next string) {
	for i := range page {
		var p P
		p, next = one(&page[i])
		out = append(out, p)
	}
	if !more {
		next = ""
	}
	return out, next
}
