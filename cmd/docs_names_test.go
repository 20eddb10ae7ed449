package cmd_test

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	pathSpan = regexp.MustCompile("`([\\w.*/-]+)`")
	testName = regexp.MustCompile(`\b(?:Test|Fuzz|Example)[A-Z_]\w*`)
	testFunc = regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)\w*)\(`)
	// testList is how pages name a package and tests in it: `shard` `TestA`, `TestB`.
	testList = regexp.MustCompile("`([a-z/]+)`((?:,?\\s+`(?:Test|Fuzz)\\w+`)+)")
)

// TestDocPaths checks that the files and packages that the manual names in code
// spans exist. A span counts as a path if it begins with a top-level directory.
// One that begins with testdata, or names a Go file, may be in any package.
func TestDocPaths(t *testing.T) {
	paths := repositoryPaths(t)
	for _, page := range append(manualPages(t), featureMatrix) {
		for _, span := range pathSpan.FindAllStringSubmatch(readProse(t, page), -1) {
			name := strings.TrimSuffix(span[1], "/")
			top, _, nested := strings.Cut(name, "/")
			var matches func(string) bool
			switch {
			case nested && slices.Contains(paths, top):
				matches = func(p string) bool {
					ok, _ := path.Match(name, p) // a malformed pattern matches nothing
					return ok
				}
			case top == "testdata" || path.Ext(name) == ".go":
				matches = func(p string) bool { return strings.HasSuffix(p, "/"+name) }
			default:
				continue
			}
			if !slices.ContainsFunc(paths, matches) {
				t.Errorf("%s names %s, which does not exist", page, name)
			}
		}
	}
}

// TestDocTestNames checks that the tests that the manual names exist, and that
// they are in the package that it names before them.
func TestDocTestNames(t *testing.T) {
	packagesOf := testPackages(t)
	for _, page := range append(manualPages(t), featureMatrix) {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range testName.FindAllString(string(text), -1) {
			if packagesOf[strings.TrimSuffix(name, "_")] == nil {
				t.Errorf("%s names %s, which does not exist", page, name)
			}
		}
		for _, list := range testList.FindAllStringSubmatch(string(text), -1) {
			for _, name := range testName.FindAllString(list[2], -1) {
				if in := packagesOf[name]; in != nil && !slices.Contains(in, list[1]) {
					t.Errorf("%s says that %s is in %s, but it is in %v", page, name, list[1], in)
				}
			}
		}
	}
}

// testPackages maps the name of each test to the packages that have it. A name
// also counts without its suffix, which in TestKick_TXM22 is a feature's id.
func testPackages(t *testing.T) map[string][]string {
	t.Helper()
	packagesOf := map[string][]string{}
	for _, file := range repositoryPaths(t) {
		if !strings.HasSuffix(file, "_test.go") {
			continue
		}
		text, err := os.ReadFile(filepath.Join("..", file))
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range testFunc.FindAllSubmatch(text, -1) {
			name := string(found[1])
			packagesOf[name] = append(packagesOf[name], path.Dir(file))
			if short, _, ok := strings.Cut(name, "_"); ok {
				packagesOf[short] = append(packagesOf[short], path.Dir(file))
			}
		}
	}
	return packagesOf
}

// repositoryPaths lists the files and directories of the repository, relative
// to its root and without what builds and "make run" leave there.
func repositoryPaths(t *testing.T) []string {
	t.Helper()
	var paths []string
	err := fs.WalkDir(os.DirFS(".."), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (name == ".git" || name == "bin" || name == "data" || d.Name() == "node_modules") {
			return fs.SkipDir
		}
		paths = append(paths, name)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return paths
}
