package state

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/internal/importer/format"
	"github.com/quorate/quorate/wire/bin"
)

// historyOfMerged exports a copy if its bundle belongs to an exported or a scheduled message.
func historyOfMerged(x *historyRow) {
	in := bin.NewReader(x.rest)
	id := string(in.Take(int(in.Byte())))
	bundle := loadFile(x.rows, x.conv.scope, id)
	if bundle == nil || !bundle.Finished || bundle.orphaned(x.rows, x.conv, id, x.now) {
		return
	}
	outermost, outermostID := bundle.outermost(x.rows, x.conv.scope), cmp.Or(bundle.Copy.Within, id)
	hasBundle := func(s *Scheduled) bool { return slices.Contains(s.Send.Files, outermostID) }
	if outermost.Seq > x.last || outermost.Seq == 0 && !slices.ContainsFunc(loadScheduled(x.rows, x.conv.scope, outermost.Owner), hasBundle) {
		return
	}
	var m MergedMessage
	x.read(&m)
	r := mergedRecordOf(x.inConversation(), id, bundle, &m)
	r.Files = x.filesIn(m.Body, func(f *File) bool { return f.Copy.Within == outermostID })
	x.add(r)
}

// mergedRecordOf returns a copy without its files.
func mergedRecordOf(in format.InConversation, id string, bundle *File, m *MergedMessage) *format.MergedMessage {
	return &format.MergedMessage{
		InConversation: in, Bundle: id, Position: uint32(m.Position), Within: bundle.Copy.Within, By: bundle.Owner, Author: bundle.Copy.Author,
		From: m.From, SenderName: m.Face.Name, SenderAvatar: m.Face.Avatar, Time: format.Time(m.Timestamp),
		Body: m.Body, ContentType: m.ContentType, Custom: m.Custom, Editor: unlessErased(m.Editor), Forwarded: m.Forwarded,
	}
}
