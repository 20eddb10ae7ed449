package main

import (
	"bytes"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const root = "../.."

func TestAliasesAreCurrent(t *testing.T) {
	packages := parseTable(table)
	for old, aliases := range packages {
		want, err := generate(root, old, aliases)
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := os.ReadFile(filepath.Join(root, old, "deprecated.go")); !bytes.Equal(got, want) {
			t.Errorf("%s is stale: run go run ./internal/aliasgen", old)
		}
		files, _ := os.ReadDir(filepath.Join(root, old))
		files = slices.DeleteFunc(files, func(f fs.DirEntry) bool { return packages[old+"/"+f.Name()] != nil }) // nested old packages
		if len(files) != 1 {
			t.Errorf("%s has %d files, want only the generated one", old, len(files))
		}
	}
}

func TestMissingNameIsAnError(t *testing.T) {
	_, err := generate(root, "node/old", []alias{{"Gone", "clock", "Gone"}})
	if err == nil || !strings.Contains(err.Error(), "clock does not declare Gone") {
		t.Errorf("got %v", err)
	}
}

func TestOldPathsAreNotImported(t *testing.T) {
	old := parseTable(table)
	err := filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "testdata" || d.Name() == "node_modules" || d.Name() == "bin" && filepath.Dir(name) == root || name != root && d.Name()[0] == '.') {
			return filepath.SkipDir
		}
		if filepath.Ext(name) != ".go" {
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			if pkg := strings.TrimPrefix(strings.Trim(spec.Path.Value, `"`), module); old[pkg] != nil {
				t.Errorf("%s imports %s, which is only for other modules: see aliases.txt for the new names", name, pkg)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
