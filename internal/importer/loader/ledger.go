package loader

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
)

// Op is what a batch does with its part. The zero value imports its items.
type Op string

// The other operations. A client finds what was deleted in the source by comparing the entries of
// OpList with the keys of a complete fetch, and sends the difference with OpRetract.
const (
	// OpList returns a page of what imports have stored, from Batch.After on. It has no items.
	OpList Op = "list"
	// OpRetract removes what was deleted in the source. Each item is the key of an entry, as a JSON string.
	OpRetract Op = "retract"
	// OpAdopt takes the items as what an earlier release has imported, where that release kept no
	// record. It changes nothing that users can see.
	OpAdopt Op = "adopt"
	// OpWatermark advances the part's [Watermark] to the batch's origin. With Batch.Compare it only reads.
	OpWatermark Op = "watermark"
	// OpGuarded imports the items within Batch.Keep, and reports what they overwrite. It is an operation
	// so that an older node refuses the batch, and does not ignore the limit.
	OpGuarded Op = "guarded"
	// OpProtected is OpGuarded, and also withholds each rule and each entry of an ACL that widens access.
	OpProtected Op = "protected"
	// OpTally stores what the part has lost since the last confirmation. With Batch.Compare it only reads.
	OpTally Op = "tally"
	// OpUndo undoes a page of Batch.Import, from Batch.After on. The part is Objects or Conversations.
	OpUndo Op = "undo"
	// OpImports returns a page of the imports that can be undone, from Batch.After on.
	OpImports Op = "imports"
)

// Origin describes the file that a batch comes from. Times are milliseconds since 1970.
type Origin struct {
	App   string `json:"app,omitempty"`   // that was fetched; empty for other sources
	Taken int64  `json:"taken,omitempty"` // when it was read there; 0: not known
	Loose bool   `json:"loose,omitempty"` // nothing shows that it is a fetch or one of LeanCloud's exports

	// Proven is the time of the complete fetch that lacks the items of OpRetract, or the superseded ones.
	Proven int64 `json:"proven,omitempty"`
	// Legacy is that of the part's [Watermark].
	Legacy int64 `json:"legacy,omitempty"`
	// Expires means that the source removes idle conversations and installations, so OpRetract keeps those.
	Expires bool `json:"expires,omitempty"`
}

// Entry is an imported row or membership that the source has not been seen to delete. A membership
// that was ended here still has one, so that it is not imported again.
type Entry struct {
	Key     string `json:"key"`               // see [KeyOf]
	Updated int64  `json:"updated,omitempty"` // when it is last known to have existed in the source; 0: not recorded
	Fetched bool   `json:"fetched,omitempty"` // an object that a fetch has had
	Legacy  bool   `json:"legacy,omitempty"`  // an object that an earlier release has imported
	Related bool   `json:"related,omitempty"` // an object with imported members of relations

	// Unrecorded replaces Key for an object that was created here, or imported by a release that kept no record.
	Unrecorded string `json:"unrecorded,omitempty"`
}

// Conflict is a value that both sides have changed, or of which that cannot be decided.
type Conflict struct {
	Item       int    `json:"item,omitempty"` // in the batch
	Resolution string `json:"resolution"`     // what the import did

	Class  string          `json:"class"`
	ID     string          `json:"objectId"`
	Column string          `json:"column,omitempty"` // empty: one side has deleted the row
	Here   json.RawMessage `json:"here,omitempty"`   // absent: it is deleted here
	Source json.RawMessage `json:"source,omitempty"` // absent: it is deleted in the source

	// Undecided means that an earlier release imported the row and did not record which values it had.
	Undecided bool `json:"undecided,omitempty"`
}

// DeletedThere is the remark about a row that a later fetch lacks, and DeletedHere about one that
// was imported and then deleted here. Neither is imported, and nothing needs to be done.
const (
	DeletedThere = "it has since been deleted in the source"
	DeletedHere  = "it was deleted here"
)

// ledger is how deletions in the source reach one part.
type ledger struct {
	// key identifies what a line states. It returns "" if the line stores nothing.
	key func(line object) string
	// list returns a page of entries, which may be empty, and the cursor of the next; "" after the last.
	list func(t *taking, ctx context.Context, b *Batch) (entries []Entry, next string, err error)
	// retract removes entries, or with Batch.Compare says what it would remove. Keys are by item.
	retract func(t *taking, ctx context.Context, b *Batch, keys []string)
}

// ledgerOf returns nil for a part from which imports delete nothing.
func ledgerOf(part string) *ledger {
	if l := objectLedgers[part]; l != nil {
		return l
	}
	return chatLedgers[part]
}

// HasLedger reports whether a part supports OpList and OpRetract.
func HasLedger(part string) bool { return ledgerOf(part) != nil }

// Adopts reports whether a part supports OpAdopt.
func Adopts(part string) bool { return part == Objects || part == Conversations || part == Blocking }

// KeyOf returns the key of the entry that importing a line makes, or "" if it makes none.
func KeyOf(part string, line []byte) string {
	var o object
	if l := ledgerOf(part); l != nil && json.Unmarshal(line, &o) == nil {
		return l.key(o)
	}
	return ""
}

// useLedger carries out OpList, OpRetract, OpWatermark or OpTally.
func (t *taking) useLedger(ctx context.Context, b *Batch) (err error) {
	if b.Op == OpTally {
		return t.tally(ctx, b)
	}
	if b.Op == OpImports {
		return t.imports(ctx, b)
	}
	if b.Op == OpUndo {
		return t.undoImport(ctx, b)
	}
	l := ledgerOf(b.Part)
	if l == nil || !slices.Contains([]Op{OpList, OpRetract, OpWatermark}, b.Op) {
		return fmt.Errorf("%w: the part %q has no operation %q", ErrBatch, b.Part, b.Op)
	}
	if b.Op == OpWatermark {
		t.answer.Watermark, err = t.watermark(ctx, b)
		return err
	}
	if b.Op == OpList {
		t.answer.Entries, t.answer.Next, err = l.list(t, ctx, b)
		return err
	}
	keys := make([]string, len(b.Items))
	for i, item := range b.Items {
		if json.Unmarshal(item, &keys[i]) != nil || keys[i] == "" {
			return fmt.Errorf("%w: item %d is not the key of an entry", ErrBatch, i)
		}
	}
	l.retract(t, ctx, b, keys)
	return nil
}

// deleted records that an item of OpRetract has removed something, which the text names for people.
func (t *taking) deleted(item int, what string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.answer.Deleted = append(t.answer.Deleted, Remark{Item: item, Taken: true, Text: what})
}

// conflict records a conflict.
func (t *taking) conflict(item int, c Conflict, resolution string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	c.Item, c.Resolution = item, resolution
	limit := maxShown
	if len(t.answer.Conflicts) >= manyConflicts {
		limit = minShown
	}
	c.Here, c.Source = shorten(c.Here, limit), shorten(c.Source, limit)
	t.answer.Conflicts = append(t.answer.Conflicts, c)
}

// A conflict shows up to maxShown characters of a value, and minShown once an answer has manyConflicts.
const maxShown, minShown, manyConflicts = 2000, 40, 500

// shorten replaces a long value by a string with its beginning.
func shorten(value json.RawMessage, limit int) json.RawMessage {
	if len(value) <= limit {
		return value
	}
	return jsonOf(fmt.Sprintf("%.*s… (%d bytes)", limit, value, len(value)))
}
