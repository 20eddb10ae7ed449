package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Files has the queries about uploaded files that are attached to messages.
type Files struct{ *source }

// FileRow is a file with its key.
type FileRow struct {
	App wire.AppID
	FileRef
	*File
}

// FileInRow decodes a raw row of the store. It reports false if the row is not a file.
func FileInRow(key, value []byte) (FileRow, bool) {
	if len(key) < 3 || kernel.KeyTable(key) != tableFile {
		return FileRow{}, false
	}
	row, err := decodeFileRow(key, value)
	return row, err == nil
}

// WithBlobs returns the value of the file's row, after change has been called for each of its blobs.
func (r FileRow) WithBlobs(change func(*Blob)) []byte {
	for i := range r.Parts {
		change(&r.Parts[i])
	}
	for i := range r.Thumbnails {
		change(&r.Thumbnails[i].Blob)
	}
	return encodeRow(r.File)
}

func decodeFileRow(key, value []byte) (FileRow, error) {
	scope, id, err := kernel.SplitKey(key)
	if err != nil {
		return FileRow{}, err
	}
	file, err := DecodeFile(value)
	return FileRow{scope.App, FileRef{wire.ConversationID(scope.Root), string(id)}, file}, err
}

// Get returns one file for each id. An element is nil if the reader is not allowed to see that file. Until a file is
// sent, only its owner and the app are allowed to see it.
//
// The parameter `now` is the wall-clock time. The shard's own time advances only with Raft entries, so it is not enough
// to detect that a file has expired.
func (s Files) Get(r Reader, ids []string, now int64) ([]*File, error) {
	found := make([]*File, len(ids))
	return found, s.read(r, func(c conversationView, a *Access) kernel.Refusal {
		for i, id := range ids {
			if file := c.file(id, r.User, a, max(now, c.v.Now())); file != nil && !file.Copy.Merged {
				found[i] = file
			}
		}
		return kernel.None
	})
}

// file returns a file that the reader may see, or nil.
func (c conversationView) file(id string, reader wire.UserID, a *Access, now int64) *File {
	file := loadFile(c.v, c.scope, id)
	if file == nil || file.orphaned(c.v, c.conversation, id, now) {
		return nil
	}
	switch outermost := file.outermost(c.v, c.scope); {
	case outermost == nil:
	case reader == "", outermost.Seq == 0 && outermost.isUploadOf(reader), outermost.Seq != 0 && c.shows(loadMessage(c.v, c.scope, outermost.Seq), reader, a):
		return file
	}
	return nil
}

// Each visits the files of all apps until visit returns false. It includes orphaned files. A file is orphaned if its
// message is gone, or if the file was not sent before its upload expired.
func (s Files) Each(visit func(FileRow) bool) error {
	return s.each(func(_ *kernel.View, row FileRow) bool { return visit(row) })
}

// EachOrphan visits the orphaned files, which should be deleted, until visit returns false. It skips files that are
// kept as evidence for a moderation report.
func (s Files) EachOrphan(now int64, visit func(FileRow) bool) error {
	return s.each(func(v *kernel.View, row FileRow) bool {
		scope := conversationScope(row.App, row.Conversation)
		return !row.orphaned(v, loadConversation(v, scope), row.ID, now) || row.held(v, scope, row.ID) || v.Failed() == nil && visit(row)
	})
}

func (s Files) each(visit func(*kernel.View, FileRow) bool) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	next := kernel.AppendTable(nil, s.Slots().First, tableFile)
	for key, value := v.NextInTable(next); key != nil; key, value = v.NextInTable(next) {
		next = append(bytes.Clone(key), 0)
		row, err := decodeFileRow(key, value)
		if v.Fail(err); err != nil || !visit(v, row) {
			break
		}
	}
	return v.Close()
}
