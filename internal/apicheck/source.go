package main

import (
	"errors"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"path"
	"strings"
)

const module = "github.com/quorate/quorate/"

// source is the parsed Go code of one source tree, without tests, test harnesses and commands.
type source struct {
	fset  *token.FileSet
	files map[string][]*ast.File // by directory
}

func parseTree(fset *token.FileSet, tree fs.FS) (*source, error) {
	s := &source{fset: fset, files: map[string][]*ast.File{}}
	platform := build.Default
	platform.OpenFile = func(name string) (io.ReadCloser, error) { return tree.Open(name) }
	err := fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && name != "." && outsideModule(tree, name) {
			return fs.SkipDir
		}
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") || isHarness(path.Dir(name)) {
			return nil
		}
		if built, err := platform.MatchFile(path.Split(name)); err != nil || !built {
			return err
		}
		return s.parseFile(tree, name)
	})
	return s, err
}

// outsideModule reports whether the go command leaves a directory out of the module.
func outsideModule(tree fs.FS, dir string) bool {
	base := path.Base(dir)
	_, err := fs.Stat(tree, dir+"/go.mod")
	return err == nil || base == "testdata" || base == "node_modules" || base[0] == '.' || base[0] == '_'
}

func (s *source) parseFile(tree fs.FS, name string) error {
	text, err := fs.ReadFile(tree, name)
	if err != nil {
		return err
	}
	file, err := parseDeclarations(s.fset, name, text)
	if err == nil && file.Name.Name != "main" {
		s.files[path.Dir(name)] = append(s.files[path.Dir(name)], file)
	}
	return err
}

// parseDeclarations parses a file and empties its function bodies, which would take most of the memory.
func parseDeclarations(fset *token.FileSet, name string, text []byte) (*ast.File, error) {
	file, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Body != nil {
			f.Body.List = nil
		}
	}
	return file, nil
}

// libraries returns the imports from outside the module, with repetitions.
func (s *source) libraries() []string {
	var paths []string
	for _, files := range s.files {
		for _, file := range files {
			for _, spec := range file.Imports {
				if imported := strings.Trim(spec.Path.Value, `"`); !strings.HasPrefix(imported, module) {
					paths = append(paths, imported)
				}
			}
		}
	}
	return paths
}

// check type-checks all declarations. It returns the packages even if there are errors.
func (s *source) check(libraries types.Importer) (packages, error) {
	c := &checker{source: s, libraries: libraries, done: packages{}}
	for dir := range s.files {
		if _, err := c.Import(module + dir); err != nil {
			c.errs = append(c.errs, err)
		}
	}
	return c.done, errors.Join(c.errs...)
}

// checker imports the module's packages from source.
type checker struct {
	source    *source
	libraries types.Importer
	done      packages // nil while a package is being checked
	errs      []error
}

// Import implements types.Importer.
func (c *checker) Import(importPath string) (*types.Package, error) {
	dir, ours := strings.CutPrefix(importPath, module)
	if !ours {
		return c.libraries.Import(importPath)
	}
	pkg, started := c.done[dir]
	switch {
	case pkg != nil:
		return pkg, nil
	case started:
		return nil, errors.New("import cycle")
	case c.source.files[dir] == nil:
		return nil, errors.New("no such package, or a test harness")
	}
	c.done[dir] = nil
	config := types.Config{Importer: c, IgnoreFuncBodies: true, Error: func(err error) { c.errs = append(c.errs, err) }}
	c.done[dir], _ = config.Check(importPath, c.source.fset, c.source.files[dir], nil) // Error has collected them all
	return c.done[dir], nil
}
