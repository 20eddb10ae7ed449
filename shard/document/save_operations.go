package document

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/kernel"
)

// put sets the named column (a field of an object) in a sorted list, or removes it if value is nil.
func put(columns []Column, name string, value []byte) []Column {
	i, found := find(columns, name)
	switch {
	case found && value == nil:
		return slices.Delete(columns, i, i+1)
	case found:
		columns[i].Value = value
	case value != nil:
		return slices.Insert(columns, i, Column{name, value})
	}
	return columns
}

// edit holds an object's columns while operations are applied to them.
type edit struct {
	columns []Column
	docs    map[string]any // decoded values of the changed columns; absent{} for a missing one
	order   []string       // the names of the changed columns, in order of first change
	decoded uint64         // estimate of how many stored JSON values were decoded; see [Parts]
}

// absent stands for the value of a column that does not exist.
type absent struct{}

// apply applies one operation, or returns a refusal.
func (e *edit) apply(c *Change) kernel.Result {
	keys := strings.Split(c.Path, ".")
	name := keys[0]
	if slices.Contains(keys, "") || len(c.Path) > 4*maxName || len(name) > maxName || len(keys) > maxDepth || reserved(name) {
		return kernel.Refuse(kernel.Invalid, "no column can be called "+c.Path[:min(len(c.Path), maxName)])
	}
	doc, touched := e.docs[name]
	if !touched {
		e.order = append(e.order, name)
		doc = e.stored(name, len(keys) > 1 || c.Op == jsonop.Add || c.Op == jsonop.AddUnique || c.Op == jsonop.Remove)
	}
	var value any
	if c.Op != jsonop.Delete {
		var err error
		if value, err = jsonop.Decode(c.Value); err != nil {
			return kernel.Refuse(kernel.Invalid, c.Path+": "+err.Error())
		}
	}
	exists := doc != absent{}
	if !exists {
		doc = nil
	}
	changed, exists, err := jsonop.Apply(doc, exists, keys[1:], c.Op, value)
	if err != nil {
		return kernel.Refuse(kernel.Invalid, c.Path+": "+err.Error())
	}
	if !exists {
		changed = absent{}
	}
	e.docs[name] = changed
	return kernel.Result{}
}

// stored returns the decoded value of a column. The parameter needsContents is false for an operation that does not
// look inside a list or an object. Such an operation either replaces the column's value, or is refused because that
// value is not a number. To save decoding, stored then returns an empty list in place of any list or object.
func (e *edit) stored(name string, needsContents bool) any {
	i, ok := find(e.columns, name)
	if !ok {
		return absent{}
	}
	text := e.columns[i].Value
	if text[0] == '[' || text[0] == '{' {
		if !needsContents {
			return []any{}
		}
		e.decoded += Parts(text)
	}
	value, _ := jsonop.Decode(text) // stored values are valid JSON
	return value
}

// reserved reports whether a name is not allowed for a column.
func reserved(name string) bool {
	switch name {
	case "objectId", "createdAt", "updatedAt", "className", "__type":
		return true
	default:
		return name[0] == '$'
	}
}

// finish validates the changed values, and encodes them into e.columns.
func (e *edit) finish() kernel.Result {
	for _, name := range e.order {
		doc := e.docs[name]
		if (doc == absent{}) {
			e.columns = put(e.columns, name, nil)
			continue
		}
		if _, ok := doc.(map[string]any); !ok && name == ColumnACL {
			return kernel.Refuse(kernel.Invalid, "the column ACL wants an object")
		}
		if tooDeep(doc, maxDepth) {
			return kernel.Refuse(kernel.Invalid, name+" has too many lists and objects in each other")
		}
		text, err := jsonop.Encode(doc)
		if err != nil {
			return kernel.Refuse(kernel.Invalid, name+": "+err.Error())
		}
		e.columns = put(e.columns, name, text)
	}
	return kernel.Result{}
}

// tooDeep reports whether lists and objects in v are nested more than limit levels deep.
func tooDeep(v any, limit int) bool {
	switch v := v.(type) {
	case map[string]any:
		for _, element := range v {
			if limit == 0 || tooDeep(element, limit-1) {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(v, func(element any) bool { return limit == 0 || tooDeep(element, limit-1) })
	}
	return false
}
