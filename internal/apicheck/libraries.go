package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// library is a package from outside the module, as "go list" describes it.
type library struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string // to the standard library's vendored packages
	Error           *struct{ Err string }
}

// libraryImporter holds the checked libraries, by import path.
type libraryImporter map[string]checkedLibrary

// checkedLibrary keeps its error for whoever imports it: a release may name a library that is no longer required.
type checkedLibrary struct {
	pkg *types.Package
	err error
}

// checkLibraries type-checks the declarations of packages and their dependencies, in the versions that the module in
// root requires. The compiler's export data would take minutes unless the build cache had it, with the same flags.
func checkLibraries(ctx context.Context, fset *token.FileSet, root string, paths []string) (libraryImporter, error) {
	slices.Sort(paths)
	args := append([]string{"list", "-e", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap,Error", "unsafe"}, slices.Compact(paths)...)
	out, err := output(ctx, root, "go", args...)
	if err != nil {
		return nil, err
	}
	checked := libraryImporter{}
	for list := json.NewDecoder(bytes.NewReader(out)); list.More(); { // a package comes after its imports
		var l library
		if err := list.Decode(&l); err != nil {
			return nil, fmt.Errorf("read the output of go list: %w", err)
		}
		pkg, err := l.check(fset, checked)
		checked[l.ImportPath] = checkedLibrary{pkg, err}
	}
	return checked, nil
}

// Import implements types.Importer.
func (i libraryImporter) Import(importPath string) (*types.Package, error) {
	if l, ok := i[importPath]; ok {
		return l.pkg, l.err
	}
	return nil, fmt.Errorf("go list does not name %s", importPath)
}

func (l *library) check(fset *token.FileSet, checked libraryImporter) (*types.Package, error) {
	switch {
	case l.ImportPath == "unsafe":
		return types.Unsafe, nil
	case l.Error != nil:
		return nil, fmt.Errorf("go list: %s", l.Error.Err)
	}
	files := make([]*ast.File, len(l.GoFiles))
	for i, name := range l.GoFiles {
		name = filepath.Join(l.Dir, name)
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		if files[i], err = parseDeclarations(fset, name, text); err != nil {
			return nil, err
		}
	}
	imports := maps.Clone(checked)
	for written, actual := range l.ImportMap {
		imports[written] = checked[actual]
	}
	config := types.Config{Importer: imports, IgnoreFuncBodies: true}
	return config.Check(l.ImportPath, fset, files, nil)
}
