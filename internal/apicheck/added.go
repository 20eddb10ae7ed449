package main

import (
	"fmt"
	"go/types"
	"slices"
	"strings"
)

// newDeclarations returns the new package-level names, with the fields and methods of new types.
// apidiff looks neither into a new package nor into a new type.
func newDeclarations(released, now packages) []string {
	var names []string
	for dir, pkg := range now {
		if isInternal(dir) || mayGrow(dir) {
			continue
		}
		for _, name := range pkg.Scope().Names() {
			object := pkg.Scope().Lookup(name)
			if !object.Exported() || released[dir] != nil && released[dir].Scope().Lookup(name) != nil {
				continue
			}
			names = append(names, dir+"."+name)
			if _, isType := object.(*types.TypeName); isType {
				for _, member := range exportedMembers(object.Type()) {
					names = append(names, dir+"."+name+"."+member.Name())
				}
			}
		}
	}
	return names
}

// exportedMembers returns a type's own fields, and all its methods.
func exportedMembers(t types.Type) []types.Object {
	var members []types.Object
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			members = append(members, field)
		}
	}
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		members = append(members, method.Obj())
	}
	return slices.DeleteFunc(members, func(o types.Object) bool { return !o.Exported() })
}

// plainName turns apidiff's "(*T).Method" into "T.Method".
func plainName(name string) string {
	return strings.NewReplacer("(*", "", ")", "").Replace(name)
}

// matchAdded returns an error unless list has exactly the added names. Each line is "NAME... # REASON".
func matchAdded(added []string, list string) error {
	var listed, problems []string
	for line := range strings.Lines(list) {
		names, reason, _ := strings.Cut(line, "#")
		for name := range strings.FieldsSeq(names) {
			listed = append(listed, name)
			switch {
			case !slices.Contains(added, name):
				problems = append(problems, name+": gone or released, remove it from the list")
			case strings.TrimSpace(reason) == "":
				problems = append(problems, name+": listed without a reason")
			}
		}
	}
	for _, name := range added {
		if !slices.Contains(listed, name) {
			problems = append(problems, name+": new")
		}
	}
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("unexport each new name, move it to an internal package, or list it with a reason in internal/apicheck/added.txt:\n\t%s",
		strings.Join(problems, "\n\t"))
}
