package data

import (
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/shard/document"
)

// allows reports whether the object's ACL lets a caller read it or, with write set, write it.
func (o *Object) allows(by *Asker, write bool) bool {
	var d document.Document
	if acl, ok := o.Columns[document.ColumnACL]; ok {
		d.Columns = []document.Column{{Name: document.ColumnACL, Value: acl}}
	}
	caller := by.document()
	return d.Allows(&caller, write)
}

// redactFor strips the columns from a saved object if the caller may not read it.
func (o *Object) redactFor(by *Asker) *Object {
	if !o.allows(by, false) {
		o.Columns = nil
	}
	return o
}

// maxCommandRoles is the number of the caller's roles that a command may carry. For a caller with more, the node reads
// the object, sends only the role that grants access, and pins the command to that version.
const maxCommandRoles = 100

// writerRole returns one of roles that the ACL lets write the object, or nil if there is none.
func (o *Object) writerRole(roles []string) []string {
	var acl map[string]map[string]any
	_ = json.Unmarshal(o.Columns[document.ColumnACL], &acl) // a malformed entry grants nothing
	i := slices.IndexFunc(roles, func(role string) bool { return acl["role:"+role]["write"] == true })
	if i < 0 {
		return nil
	}
	return roles[i : i+1]
}

// checkWrite returns an error if the caller may not change the object. A caller without read access gets ErrNotFound,
// so that the object's existence stays hidden. That also applies to a conditional write, whose outcome would reveal the
// content.
func (o *Object) checkWrite(by *Asker, condition bool) error {
	reads, writes := o.allows(by, false), o.allows(by, true)
	switch {
	case !reads && (condition || !writes):
		return ErrNotFound
	case !writes:
		return ErrForbidden
	default:
		return nil
	}
}
