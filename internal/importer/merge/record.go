package merge

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"strings"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/jsonop"
)

// secretRecord is the secret of an object that holds its record.
const secretRecord = document.SecretProvenance

// record says where an object's values came from. An object without one was created here, or
// imported by a release that kept none. The format is durable. Times are milliseconds since 1970.
type record struct {
	Updated int64             `json:"at,omitempty"`     // of the rows that the ordinary columns come from; 0: not known
	Taken   int64             `json:"taken,omitempty"`  // when those rows were fetched; 0: not known
	Stored  int64             `json:"stored,omitempty"` // the object's updatedAt after the import, if it is not Updated
	Origins map[string]origin `json:"of,omitempty"`     // of optional columns, and of ordinary ones with a conflict

	// Base has the digest of each imported value, and under "COLUMN.DIGEST" those of the entries of
	// keyed columns. It is nil in the records of release 0.3.0: see legacy.go.
	Base   map[string]string `json:"base,omitzero"`
	NoBase bool              `json:"noBase,omitempty"` // that of the ordinary columns is not known yet

	Source SourceKind `json:"source,omitempty"` // the most trusted one that had the object
	Edited bool       `json:"edited,omitempty"` // here, at Stored or before

	// These are written from format level 21: see revert.go.
	Import   int64               `json:"import,omitempty"`   // the id of the one that created the object
	Restored int64               `json:"restored,omitempty"` // the time of the fetch whose deletion was undone
	Undone   map[string][]string `json:"undone,omitempty"`   // digests of the source's values that were undone, by column
}

// origin says where the value of a column came from.
type origin struct {
	Updated  int64 `json:"at,omitempty"`       // of its row
	Taken    int64 `json:"taken,omitempty"`    // when that was fetched
	Fallback bool  `json:"fallback,omitempty"` // no source stated it
	Conflict bool  `json:"conflict,omitempty"` // rows of that time disagree about it
	Pending  bool  `json:"pending,omitempty"`  // the row's value is not stored, because another object has it

	// Kept is "=" and the digest of the value that stayed here in a conflict, and Why the conflict's kind.
	Kept string       `json:"kept,omitempty"`
	Why  ConflictKind `json:"why,omitempty"`

	// Only release 0.3.0 wrote these.
	Sum    string `json:"sum,omitempty"`    // digest of the value
	Edited bool   `json:"edited,omitempty"` // it was set or removed here, and Sum is of that value
}

// optional reports whether the origin is that of an optional column.
func (o origin) optional() bool { return o.Updated != 0 || o.Fallback }

// SourceKind says how surely a row is from the app that is fetched. Its numbers are durable.
type SourceKind int

// The kinds of sources.
const (
	Loose    SourceKind = -1 // any other file
	Exported SourceKind = 0  // by LeanCloud; also assumed of what earlier releases imported
	Fetched  SourceKind = 1
)

func recordOf(o *data.Object) record {
	var r record
	_ = json.Unmarshal(o.Secrets[secretRecord], &r) // it may have none
	if r.Origins == nil {
		r.Origins = map[string]origin{}
	}
	return r
}

// describes tells whether the object is as the import left it.
func (r *record) describes(o *data.Object) bool {
	return r.Updated != 0 && o.Updated <= cmp.Or(r.Stored, r.Updated)
}

// setBase records an imported value.
func (r *record) setBase(column string, value json.RawMessage, keyed bool) {
	if r.Base[column] = digestOf(value); absent(value) {
		delete(r.Base, column)
	}
	if !keyed {
		return
	}
	maps.DeleteFunc(r.Base, func(name, _ string) bool { return strings.HasPrefix(name, column+".") })
	if entries := entriesOf(value); len(entries) <= maxEntries {
		for key, entry := range entries {
			r.Base[entryName(column, key)] = digestOf(entry)
		}
	}
}

// Provenance is what others may know of a record.
type Provenance struct {
	Updated int64 // of the latest row
	Source  SourceKind
	Legacy  bool // an earlier release has imported it, and this one has not yet

	Restored bool // its deletion was undone, and the source has not had it since
}

// ProvenanceOf returns false for an object without a record.
func ProvenanceOf(o *data.Object) (Provenance, bool) {
	r := recordOf(o)
	return Provenance{Updated: cmp.Or(r.Updated, o.Created), Source: r.Source, Legacy: r.Base == nil, Restored: r.Restored != 0}, o.Secrets[secretRecord] != nil
}

// digestOf is the same for all spellings of a value, and "" for null or none.
func digestOf(value json.RawMessage) string {
	if absent(value) {
		return ""
	}
	decoded, _ := jsonop.Decode(value) // it is valid
	return shortSum(jsonOf(meaning(decoded)))
}

func shortSum(text []byte) string {
	sum := sha256.Sum256(text)
	return base64.RawStdEncoding.EncodeToString(sum[:6])
}
