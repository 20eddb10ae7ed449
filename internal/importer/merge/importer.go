package merge

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/kernel"
)

// Importer merges rows of one class into a store. Its methods may be called from any goroutine.
//
// It writes an object's base in the same command as its values, and a deletion leaves its tombstone in
// one command too. A base in the export directory would be wrong after an interrupted import, or on
// another machine.
//
// In a conflict the cluster's value stays, because it is the only copy: the source's is still in the
// directory. "The later one wins" cannot be decided, since neither side records when a single column
// changed.
type Importer struct {
	Store  data.Store
	Millis func() int64 // the time since 1970
	Rules  Rules
	Run    Run
	DryRun bool // nothing is written

	Restore bool // deleted objects are created again
	Adopt   bool // the rows are what an earlier release has imported: they only supply missing bases and tombstones
}

// Outcome is what a row did to its object, or would do.
type Outcome int

// The outcomes.
const (
	Unchanged Outcome = iota
	Created
	Replaced  // the row is newer
	Completed // the row is not newer, but some columns are changed
)

// Result describes what came of a row.
type Result struct {
	Outcome Outcome
	Object  *data.Object // afterwards; in a dry run as it is stored, or nil
	Columns []string     // that are changed or newly in conflict, sorted
	Notes   []string     // the row's and those of merging it

	Replaced  []string // columns that had an imported value, and have another one now
	Edited    []string // columns that differ from the row because they were changed here
	Conflicts []Conflict
	Overwrite Overwrite
}

// Import merges a row into its object, and creates the object if it is missing and was not deleted.
func (m *Importer) Import(ctx context.Context, row *Row) (*Result, error) {
	for column := range row.Values {
		if strings.Contains(column, ".") { // the store would read it as a path
			return nil, fmt.Errorf("no column can be called %.100q", column)
		}
	}
	return (&attempt{Importer: m, row: row}).run(ctx)
}

// run tries until no other writer interferes.
func (a *attempt) run(ctx context.Context) (*Result, error) {
	for read := a.DryRun || a.Adopt || a.row.Exists || a.row.Known || a.row.Superseded != 0; ; { // a new row spares the read
		var o *data.Object
		var result *Result
		var err error
		if read {
			o, err = a.read(ctx)
		}
		if err == nil {
			result, err = a.try(ctx, o)
		}
		taken, isTaken := errors.AsType[*data.TakenError](err)
		switch {
		case errors.Is(err, data.ErrExists), errors.Is(err, data.ErrCondition), errors.Is(err, data.ErrNotFound):
			read, err = true, ctx.Err()
		case errors.Is(err, data.ErrTooLarge) && !a.noRecord: // the values matter more
			a.noRecord, err = true, nil
		case isTaken:
			err = a.contest(ctx, taken, o != nil)
		default:
			return result, err
		}
		if err != nil {
			return nil, err
		}
	}
}

// read returns nil for an object that is missing and may be created.
func (a *attempt) read(ctx context.Context) (*data.Object, error) {
	o, err := a.Store.Get(ctx, a.row.Place, node())
	if errors.Is(err, data.ErrNotFound) {
		return nil, a.mayCreate(ctx)
	}
	return o, err
}

// attempt is the state of importing one row.
type attempt struct {
	*Importer

	row      *Row
	noRecord bool // the object has no room for its base
	noClaims bool // its unique values are shared, or about to be free
	contests int
}

// try merges the row into an object, which is nil if there is none.
func (a *attempt) try(ctx context.Context, o *data.Object) (*Result, error) {
	if a.Adopt && !a.isBaseOf(o) {
		return &Result{Object: o}, nil
	}
	p := newPlan(&a.Rules, a.row, o, a.Millis())
	result := p.result(o)
	s := newSave(a.row.Place, o)
	if s.Updated = p.updated; o == nil {
		s.Created, p.record.Import = a.row.Created, a.Run.ID
	}
	if max(a.row.Updated, a.row.Taken) > p.record.Restored { // the source has it again
		p.record.Restored = 0
	}
	s.Secrets[secretRecord] = jsonOf(p.record)
	if r := &p.record; a.noRecord {
		s.Secrets[secretRecord] = jsonOf(record{Updated: r.Updated, Source: r.Source, Edited: r.Edited, Import: r.Import, Restored: r.Restored, Undone: r.Undone})
	}
	if result.Outcome == Unchanged && (a.noRecord || bytes.Equal(s.Secrets[secretRecord], o.Secrets[secretRecord])) {
		return result, nil
	}
	if err := a.Rules.write(s, o, p.changes); err != nil {
		return nil, err
	}
	if a.noClaims {
		s.Unique = nil
	}
	if a.DryRun {
		if err := s.Preview(o); err != nil {
			return nil, err
		}
		return result, a.checkUnique(ctx, s)
	}
	var err error
	result.Object, err = a.overwrite(ctx, s, o, p.changes, result.Replaced)
	return result, err
}

// isBaseOf reports whether the row is the unrecorded base of an object that has been edited since.
func (a *attempt) isBaseOf(o *data.Object) bool {
	if o == nil {
		return false
	}
	r := recordOf(o)
	return (r.NoBase || r.Base == nil && !r.describes(o)) && (r.Updated == a.row.Updated || r.Updated == 0 && o.Updated >= a.row.Updated)
}

func (p *plan) result(o *data.Object) *Result {
	columns := slices.AppendSeq(slices.Clone(p.disputed), maps.Keys(p.changes))
	slices.Sort(columns)
	r := &Result{Object: o, Columns: slices.Compact(columns), Notes: slices.Concat(p.row.Notes, p.notes), Edited: p.edited, Conflicts: p.conflicts, Overwrite: p.overwrite}
	if o != nil && len(p.changes) > 0 {
		origins := recordOf(o).Origins
		r.Replaced = slices.DeleteFunc(slices.Sorted(maps.Keys(p.changes)), func(column string) bool {
			return p.here.Values[column] == nil || origins[column].Fallback || p.unrecorded && p.here.Fallback[column]
		})
	}
	switch {
	case o == nil:
		r.Outcome = Created
	case p.age > 0:
		r.Outcome = Replaced
	case len(p.changes) > 0:
		r.Outcome = Completed
	}
	return r
}

// newSave creates an object, or changes one unless it has changed since it was read.
func newSave(at data.Place, o *data.Object) *data.Save {
	s := &data.Save{Place: at, By: node(), Mode: data.Create, Token: kernel.Token{Random: rand.Text()}, Secrets: map[string]json.RawMessage{}}
	if o != nil {
		s.Mode, s.If, s.Updated = data.Update, o.Version, o.Updated
	}
	return s
}

func node() data.Asker { return data.Asker{Node: true} }
