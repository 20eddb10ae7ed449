package files

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Three kinds of rows refer to content: an object of [Class] or [RetainedClass], and the file of a message.

// RetainedClass keeps the content of a file that an import has deleted, for as long as the import can be undone. Its
// objects have the file's id and [ColumnContent]. Clients cannot access them.
const RetainedClass = "_RetainedFile"

// EachContent visits the contents that an app's objects in a shard refer to, until visit returns false.
func EachContent(st *state.State, app wire.AppID, visit func(Place, Content) bool) error {
	more := true
	for _, class := range []string{Class, RetainedClass} {
		if err := st.Documents.Each(app, class, func(d *document.Document) bool {
			content, ok := ContentOf(d.Column(ColumnContent))
			more = !ok || visit(Place{App: app, ID: d.ID}, content)
			return more
		}); err != nil || !more {
			return err
		}
	}
	return nil
}

// blobPrefix is the prefix of Place.ID for a blob of a message's file. The slot and the blob's name follow it.
const blobPrefix = "messages/"

// Slot returns the slot of the row that refers to the file.
func (at Place) Slot() wire.Slot {
	if rest, ok := strings.CutPrefix(at.ID, blobPrefix); ok {
		digits, _, _ := strings.Cut(rest, "/")
		if slot, err := strconv.ParseUint(digits, 16, 16); err == nil {
			return wire.Slot(slot)
		}
	}
	return wire.SlotOf(at.App, document.Key{Class: Class, ID: at.ID}.Root())
}

// Locate returns where a blob of a message's file is stored.
func Locate(file state.FileRow, b state.Blob) (Place, Content) {
	content := Content{Size: b.Size, Bucket: b.Bucket}
	copy(content.Sum[:], b.Sum)
	slot := uint16(wire.SlotOf(file.App, string(file.Conversation)))
	return Place{App: file.App, ID: fmt.Sprintf("%s%04x/%s", blobPrefix, slot, b.Name)}, content
}

// BlobsOf yields the parts and thumbnails of a message's file.
func BlobsOf(file state.FileRow) iter.Seq2[Place, Content] {
	return func(yield func(Place, Content) bool) {
		for _, b := range file.Blobs() {
			if !yield(Locate(file, b)) {
				return
			}
		}
	}
}

// EachBlob visits the blobs of all messages' files in a shard, until visit returns false.
func EachBlob(st *state.State, visit func(Place, Content) bool) error {
	return st.Files.Each(func(file state.FileRow) bool {
		for at, content := range BlobsOf(file) {
			if !visit(at, content) {
				return false
			}
		}
		return true
	})
}

// InRow yields the contents that any row of a shard refers to.
func InRow(key, value []byte) iter.Seq2[Place, Content] {
	return func(yield func(Place, Content) bool) {
		if file, ok := state.FileInRow(key, value); ok {
			BlobsOf(file)(yield)
		} else if at, object := document.InRow(key, value, Class, RetainedClass); object != nil {
			if content, ok := ContentOf(object.Column(ColumnContent)); ok {
				yield(Place{App: at.App, ID: at.ID}, content)
			}
		}
	}
}
