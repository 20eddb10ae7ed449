package admin

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/api"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Limits on the evidence for one moderation report. A merged message is a bundle that holds copies of other messages.
// Anything beyond the limits is omitted. The reported message's own files and merged messages are collected first, so
// they are the last to be omitted.
const (
	neighbours = 5   // messages on each side of the reported one
	maxCopies  = 600 // total of the copies inside all merged messages
	maxMerged  = 20  // merged messages
	maxFiles   = 300

	maxLinksPerQuery = 100 // the limit of get_file_links
)

// EvidenceReader runs queries of the native protocol as an app.
type EvidenceReader interface {
	Read(ctx context.Context, app wire.AppID, req *pb.Request) (*pb.Response, error)
}

// collectEvidence returns the content that a moderator needs to decide a report, without the parts that were deleted.
//
// It reads with the app's full rights, but reads only the data that the report refers to. The alternative is to let
// moderators call the server API's operations history and get_file_links. But that would let moderators read every
// conversation.
func collectEvidence(ctx context.Context, reader EvidenceReader, app wire.AppID, report *moderation.Report, withContext bool) (*adminapi.Evidence, error) {
	out := &adminapi.Evidence{Report: report}
	if report.User != nil {
		return out, nil
	}
	c := &collector{reader: reader, app: app, conversation: string(report.Conversation), merged: map[string]json.RawMessage{}}
	out.Conversation = c.name(ctx)
	out.Reported = c.page(ctx, []*pb.Message{copyOf(&report.Message)})
	if withContext {
		out.Context = c.page(ctx, c.around(ctx, report))
	}
	out.Merged, out.Files = c.merged, c.links(ctx)
	return out, c.err
}

// copyOf converts a report's copy of the reported message to the protocol's message type.
func copyOf(m *moderation.Reported) *pb.Message {
	body := []byte(cmp.Or(string(m.Typed), string(m.Bytes), m.Text))
	return protocol.Message(&state.Message{ID: m.ID, From: m.From, Timestamp: m.Timestamp, ContentType: protocol.StoredType(m.ContentType), Body: body})
}

// collector reads the evidence from one conversation. After an error it reads nothing more.
type collector struct {
	reader       EvidenceReader
	app          wire.AppID
	conversation string

	merged map[string]json.RawMessage // the contents of each merged message, by its file id
	copies int                        // number of copies that were read from merged messages
	files  []string                   // ids of the files that the messages refer to
	err    error
}

// read runs a query. It returns nil if the data was deleted, or after an error.
func (c *collector) read(ctx context.Context, req *pb.Request) *pb.Response {
	if c.err != nil {
		return nil
	}
	resp, err := c.reader.Read(ctx, c.app, req)
	if code := wire.CodeOf(err); code != wire.CodeNotFound && code != wire.CodeGone {
		c.err = err
	}
	return resp
}

// encode returns resp as JSON, in the format of the named server API operation.
func (c *collector) encode(operation string, resp *pb.Response) json.RawMessage {
	all := api.Operations()
	encoded, err := all[slices.IndexFunc(all, func(op api.Operation) bool { return op.Name == operation })].Encode(resp)
	c.err = cmp.Or(c.err, err)
	return encoded
}

// name returns the conversation's name. If the conversation has at most two members, the result also lists the members,
// because a direct chat is displayed with the names of its members.
func (c *collector) name(ctx context.Context) json.RawMessage {
	get := &pb.GetConversation{Conversation: c.conversation, Members: 2}
	whole := c.read(ctx, &pb.Request{Op: &pb.Request_GetConversation{GetConversation: get}}).GetConversation()
	if whole == nil {
		return nil
	}
	shown := &pb.Conversation{Name: whole.GetName(), Unique: whole.GetUnique(), MemberCount: whole.GetMemberCount()}
	if whole.GetMemberCount() <= get.GetMembers() {
		shown.Members = whole.GetMembers()
	}
	return c.encode("get_conversation", &pb.Response{Result: &pb.Response_Conversation{Conversation: shown}})
}

// around returns the reported message and the messages before and after it. If the reported message is a reply, the
// neighbouring messages come from its thread. A neighbouring message that is addressed to only some members is omitted,
// unless the reporter sent or received it.
func (c *collector) around(ctx context.Context, report *moderation.Report) (all []*pb.Message) {
	id, reporter := string(report.Message.ID), string(report.By)
	get := &pb.GetMessages{Conversation: c.conversation, Ids: []string{id}}
	found := c.read(ctx, &pb.Request{Op: &pb.Request_GetMessages{GetMessages: get}}).GetMessages().GetMessages()
	for _, forward := range []bool{false, true} {
		h := &pb.History{Conversation: c.conversation, OldestFirst: forward, FromMillis: report.Message.Timestamp, Limit: neighbours}
		if len(found) > 0 {
			h.FromMillis, h.FromSeq, h.Thread, h.Limit = 0, found[0].GetSeq(), found[0].GetThread(), neighbours+1
		}
		all = append(all, c.read(ctx, &pb.Request{Op: &pb.Request_History{History: h}}).GetMessages().GetMessages()...)
	}
	slices.SortFunc(all, func(a, b *pb.Message) int { return cmp.Compare(a.GetSeq(), b.GetSeq()) })
	all = slices.CompactFunc(all, func(a, b *pb.Message) bool { return a.GetSeq() == b.GetSeq() })
	return slices.DeleteFunc(all, func(m *pb.Message) bool {
		forReporter := reporter != "" && (m.GetFrom() == reporter || slices.Contains(m.GetTargets(), reporter))
		return len(m.GetTargets()) > 0 && m.GetId() != id && !forReporter
	})
}

// page encodes messages, collects their file ids, and reads the contents of merged messages. It validates the ids,
// because a message from an SDK or an import may contain any id.
func (c *collector) page(ctx context.Context, messages []*pb.Message) json.RawMessage {
	for _, m := range messages {
		for _, e := range m.GetElements() {
			if id := protocol.MediaOf(e).GetFileId(); wire.ValidID(id) == nil && len(c.files) < maxFiles && !slices.Contains(c.files, id) {
				c.files = append(c.files, id)
			}
			if id := e.GetMerged().GetFileId(); wire.ValidID(id) == nil {
				c.expand(ctx, id)
			}
		}
	}
	return c.encode("history", &pb.Response{Result: &pb.Response_Messages{Messages: &pb.MessagePage{Messages: messages}}})
}

// expand reads the contents of the merged message with the given file id, within the limits.
func (c *collector) expand(ctx context.Context, id string) {
	if _, seen := c.merged[id]; seen || len(c.merged) >= maxMerged || c.copies >= maxCopies {
		return
	}
	get := &pb.GetMerged{Conversation: c.conversation, FileId: id, Limit: uint32(maxCopies - c.copies)}
	copies := c.read(ctx, &pb.Request{Op: &pb.Request_GetMerged{GetMerged: get}}).GetMessages().GetMessages()
	c.copies += len(copies)
	c.merged[id] = nil // add the key before reading nested merged messages, so that this message is not read twice and counts toward maxMerged
	c.merged[id] = c.page(ctx, copies)
}

// links returns the download links of all collected files.
func (c *collector) links(ctx context.Context) json.RawMessage {
	all := &pb.FileLinks{}
	for ids := range slices.Chunk(c.files, maxLinksPerQuery) {
		get := &pb.GetFileLinks{Conversation: c.conversation, FileIds: ids}
		all.Links = append(all.Links, c.read(ctx, &pb.Request{Op: &pb.Request_GetFileLinks{GetFileLinks: get}}).GetFileLinks().GetLinks()...)
	}
	return c.encode("get_file_links", &pb.Response{Result: &pb.Response_FileLinks{FileLinks: all}})
}
