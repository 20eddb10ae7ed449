package main

import (
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// change is an incompatible change, such as {"node.Config.Dir", "removed"}.
type change struct {
	name, detail string
}

// qualifier matches the package paths that apidiff puts before the methods of a moved type.
var qualifier = regexp.MustCompile(`(\./|` + regexp.QuoteMeta(module) + `)[\w/]+\.`)

// difference is how the working tree's API differs from a release's.
type difference struct {
	broken []change
	added  []string // sorted, and without the names of packages that may grow
}

// compareTrees compares two source trees of the module. Both are checked against
// the same versions of libraries, as a program that upgrades would be.
func compareTrees(before, after *source, libraries types.Importer) (difference, error) {
	// A release compiled in its day. It has errors now only if it used something that
	// is no longer required, and where that shows in its API, apidiff reports a change.
	released, _ := before.check(libraries)
	now, err := after.check(libraries)
	if err != nil {
		return difference{}, err
	}
	return compare(released, now), nil
}

// compare returns the difference. It modifies the types of both sides.
//
// apidiff compares a type by its fields and methods only if the type belongs to
// the package being compared. Otherwise it compares package and name, so it would
// reject a type that moved behind an alias, and overlook a change to an internal
// type that the API exposes. Such types are therefore relabelled first.
func compare(released, now packages) difference {
	added := newDeclarations(released, now)
	undoMoves(released, now)
	internal := append(released.internalTypes(), now.internalTypes()...)
	var changes []change
	for _, dir := range slices.Sorted(maps.Keys(released)) {
		if isInternal(dir) {
			continue
		}
		if now[dir] == nil {
			changes = append(changes, change{dir, "package removed"})
			continue
		}
		for _, t := range internal {
			relabel(t.name, t.tree[dir], t.label)
		}
		for _, c := range apidiff.Changes(released[dir], now[dir]).Changes {
			name, detail, _ := strings.Cut(c.Message, ": ")
			name = qualifier.ReplaceAllString(name, "")
			if found := (change{dir + "." + name, detail}); !c.Compatible && !isVersionBump(found) {
				changes = append(changes, found)
			} else if detail == "added" && !mayGrow(dir) {
				added = append(added, dir+"."+plainName(name))
			}
		}
	}
	slices.Sort(added)
	return difference{broken: changes, added: slices.Compact(added)}
}

// undoMoves gives each released type that is now an alias its released package
// and name back. A type takes only one name, and none if it was released under
// its present one: merging two types breaks a type switch that lists both.
func undoMoves(released, now packages) {
	for _, dir := range slices.Sorted(maps.Keys(released)) {
		if isInternal(dir) || now[dir] == nil {
			continue
		}
		for _, old := range definedTypes(released[dir]) {
			alias, ok := now[dir].Scope().Lookup(old.Name()).(*types.TypeName)
			if !ok || !old.Exported() {
				continue
			}
			moved, ok := types.Unalias(alias.Type()).(*types.Named)
			if ok && now.owns(moved.Obj()) && !released.exports(moved.Obj()) {
				relabel(moved.Obj(), now[dir], old.Name())
			}
		}
	}
}

// relabel changes the package and name of a defined type in place, so that every
// reference to the type sees the change.
func relabel(t *types.TypeName, pkg *types.Package, name string) {
	*t = *types.NewTypeName(t.Pos(), pkg, name, t.Type())
}

// packages are the packages of one source tree, by directory.
type packages map[string]*types.Package

func (p packages) owns(t *types.TypeName) bool {
	return t.Pkg() != nil && p[dirOf(t)] == t.Pkg()
}

// exports reports whether an importable package defines a type with t's package path and name.
func (p packages) exports(t *types.TypeName) bool {
	pkg := p[dirOf(t)]
	if pkg == nil || isInternal(dirOf(t)) || !t.Exported() {
		return false
	}
	same, ok := pkg.Scope().Lookup(t.Name()).(*types.TypeName)
	return ok && !same.IsAlias()
}

type internalType struct {
	name  *types.TypeName
	tree  packages
	label string // such as "page.Page": unexported, or apidiff would look it up in the package
}

// internalTypes returns the types of internal packages that undoMoves has not relabelled.
func (p packages) internalTypes() []internalType {
	var found []internalType
	for _, pkg := range p {
		for _, t := range definedTypes(pkg) {
			if isInternal(dirOf(t)) {
				found = append(found, internalType{t, p, pkg.Name() + "." + t.Name()})
			}
		}
	}
	return found
}

func definedTypes(pkg *types.Package) []*types.TypeName {
	var found []*types.TypeName
	for _, name := range pkg.Scope().Names() {
		if t, ok := pkg.Scope().Lookup(name).(*types.TypeName); ok && !t.IsAlias() {
			found = append(found, t)
		}
	}
	return found
}

func dirOf(t *types.TypeName) string { return strings.TrimPrefix(t.Pkg().Path(), module) }

func isInternal(dir string) bool { return strings.Contains("/"+dir+"/", "/internal/") }
