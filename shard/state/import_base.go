package state

import (
	"cmp"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire/bin"
)

// ImportOrigin says where something was imported from. It is zero for imports before format level 15.
type ImportOrigin struct {
	App   string `json:",omitempty"` // the source app, if a fetch from it included the item
	Loose bool   `json:",omitempty"` // the item is only known from files, so its absence from a fetch proves nothing
	Seen  int64  `json:",omitempty"` // when it existed in the source, in milliseconds since 1970
}

func (o *ImportOrigin) fields(f *fieldCodec) { f.values(&o.App, &o.Loose, &o.Seen) }

// With combines two origins of the same item.
func (o ImportOrigin) With(other ImportOrigin) ImportOrigin {
	return ImportOrigin{App: cmp.Or(o.App, other.App), Loose: o.Loose && other.Loose, Seen: max(o.Seen, other.Seen)}
}

// CoveredBy reports whether the item counts as deleted if a complete fetch of the app lacks it.
func (o ImportOrigin) CoveredBy(app string) bool { return !o.Loose && (o.App == "" || o.App == app) }

// widenedBy reports whether With would change more than Seen. A change of Seen alone is not worth a write.
func (o ImportOrigin) widenedBy(other ImportOrigin) bool {
	other.Seen = 0
	return o.With(other) != o
}

// ImportVersion orders the source's rows for one conversation. Times are milliseconds since 1970.
type ImportVersion struct {
	Updated int64 // the row's updatedAt; 0: no row is recorded
	Taken   int64 // when the row was read; 0: not known
}

func (v *ImportVersion) fields(f *fieldCodec) { f.values(&v.Updated, &v.Taken) }

// ImportBase is a conversation as the source last had it: the base of a three-way merge. The
// importing node computes it. The base of each set of users is in its markers (import_marker.go).
type ImportBase struct {
	Origin   ImportOrigin
	Version  ImportVersion // of Columns
	Columns  []BaseColumn  // sorted by name
	Members  BaseSet
	Quiet    BaseSet
	Pending  bool  // the markers are not yet updated to match Members and Quiet
	Orphaned int64 // when an import found it deleted in the source, but kept it here; 0: never
}

func (b *ImportBase) fields(f *fieldCodec) {
	f.values(&b.Origin, &b.Version, &b.Members, &b.Quiet, &b.Pending, &b.Orphaned)
	listField(f, &b.Columns)
}

// BaseColumn is the base of the name or of a property. The digest of an absent value is 0.
type BaseColumn struct {
	Name      string
	Source    uint64 // digest of the value in the source
	Conflict  bool   `json:",omitempty"` // both sides have changed it
	Undecided bool   `json:",omitempty"` // with Conflict: there was no base to show which side changed it
	Here      uint64 `json:",omitempty"` // with Conflict or Restored: digest of the value that was kept
	Restored  bool   `json:",omitempty"` // an undo has replaced Source by Here; never with Undecided; needs format level 21
}

func (c *BaseColumn) fields(f *fieldCodec) {
	const undecided, restored, end = 1, 2, 3
	var status byte
	if c.Undecided {
		status = undecided
	} else if c.Restored {
		status = restored
	}
	f.values(&c.Name, &c.Source, &c.Conflict)
	if enumField(f, &status, end); f.in != nil {
		c.Undecided, c.Restored = status == undecided, status == restored
	}
	f.values(&c.Here)
}

// BaseSet identifies the list of users that a set was last merged with.
type BaseSet struct {
	Version ImportVersion
	Digest  uint64
}

func (s *BaseSet) fields(f *fieldCodec) { f.values(&s.Version, &s.Digest) }

// importRecord is the row of [tableImportBase].
type importRecord struct {
	Base     ImportBase
	Revision uint64 // counts the commands that merged rows, to detect concurrent imports
	Synced   int64  // Info.Updated after the last merge
	Edited   bool   // it was edited here before the last merge
	Trimmed  int64  // the source timestamp of the newest imported message that retention has removed
}

func (r *importRecord) fields(f *fieldCodec) {
	f.values(&r.Base, &r.Revision, &r.Synced, &r.Edited, &r.Trimmed)
}

// ImportDrift is how far a conversation's times may be ahead of the source's after imports below format level 15, in
// milliseconds. Each imported row with the same updatedAt could add one millisecond.
const ImportDrift = 8

// importRecord returns the zero record if there is none.
func (c *conversation) importRecord(r kernel.Reader) *importRecord {
	record := &importRecord{}
	loadRow(r, c.scope.Key(nil, tableImportBase), record)
	return record
}

func (c *conversation) writeImportRecord(t *txn, record *importRecord) {
	t.Put(c.scope.Key(nil, tableImportBase), encodeRow(record))
}

// editedHere reports whether anything other than an import has changed the info, members, roles, mutes or bans.
func (c *conversation) editedHere(record *importRecord) bool {
	if record.Synced == 0 {
		return c.info.Updated > c.info.Brought+ImportDrift
	}
	return record.Edited || c.info.Updated != record.Synced
}

// columnsDigest returns a hash of the name and the properties.
func (c *conversation) columnsDigest() uint64 {
	return xxhash.Sum64(appendProperties(bin.AppendString(nil, c.info.Name), c.info.Properties))
}
