package main

import (
	"errors"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// tree maps a directory to the declarations of its package. "@" stands for the module's path.
type tree map[string]string

func (t tree) files() fstest.MapFS {
	files := fstest.MapFS{}
	for dir, code := range t {
		if code != "" {
			files[dir+"/a.go"] = &fstest.MapFile{Data: []byte("package " + path.Base(dir) + "\n" + strings.ReplaceAll(code, "@", module))}
		}
	}
	return files
}

func diffOf(t *testing.T, release, current tree) (difference, error) {
	t.Helper()
	fset := token.NewFileSet()
	before, err1 := parseTree(fset, release.files())
	after, err2 := parseTree(fset, current.files())
	libraries, err3 := checkLibraries(t.Context(), fset, ".", append(before.libraries(), after.libraries()...))
	if err := errors.Join(err1, err2, err3); err != nil {
		t.Fatal(err)
	}
	return compareTrees(before, after, libraries)
}

func TestIncompatibleChanges(t *testing.T) {
	const (
		status = "type Status struct{ ID int; Name string }; func (*Status) Up() bool; func Read() Status"
		alias  = `import "@node/internal/admin"; type Status = admin.Report; func Read() admin.Report`
	)
	release := tree{
		"node":                status,
		"bench":               `import "@node"; func Show(node.Status)`,
		"web":                 `import "@web/internal/page"; func Open() *page.Page`,
		"web/internal/page":   "type Page struct{ Title string }; func Unreachable()",
		"shard/state":         "type A struct{}; type B struct{}",
		"shard/state/runtest": "func Run()",
		"e2e/sim":             "func Run()",
		"cluster":             "const FormatLevel = 1; const Limit = 1",
	}
	for name, c := range map[string]struct {
		edits tree
		want  []string
	}{
		"nothing changes":      {},
		"a name is added":      {edits: tree{"node": status + "; func Write()"}},
		"a name is removed":    {tree{"bench": "func Other()"}, []string{"bench.Show"}},
		"a package is removed": {tree{"bench": ""}, []string{"bench"}},
		"a signature changes":  {tree{"bench": `import "@node"; func Show(*node.Status)`}, []string{"bench.Show"}},
		"a type moves behind an alias": {edits: tree{
			"node": alias, "node/internal/admin": "type Report struct{ ID int; Name string }; func (*Report) Up() bool",
		}},
		"a moved type loses a field": {tree{
			"node": alias, "node/internal/admin": "type Report struct{ ID int }; func (*Report) Up() bool",
		}, []string{"node.Status.Name"}},
		"a moved type loses a method": {tree{
			"node": alias, "node/internal/admin": "type Report struct{ ID int; Name string }",
		}, []string{"node.(*Status).Up"}},
		"a method of a moved type changes": {tree{
			"node": alias, "node/internal/admin": "type Report struct{ ID int; Name string }; func (*Report) Up() int",
		}, []string{"node.(*Status).Up"}},
		"a type moves to an importable package": {edits: tree{
			"shard/state": `import "@shard/kernel"; type A = kernel.A; type B struct{}`, "shard/kernel": "type A struct{}",
		}},
		"a type becomes an alias of another released type": {tree{
			"shard/state": `import "@node"; type A = node.Status; type B struct{}`,
		}, []string{"shard/state.A"}},
		"an exposed internal type loses a field": {tree{"web/internal/page": "type Page struct{}"}, []string{"web.page.Page.Title"}},
		"harnesses are removed":                  {edits: tree{"e2e/sim": "", "shard/state/runtest": ""}},
		"constants change":                       {tree{"cluster": "const FormatLevel = 2; const Limit = 2"}, []string{"cluster.Limit"}},
		"a version constant is removed":          {tree{"cluster": "const Limit = 1"}, []string{"cluster.FormatLevel"}},
	} {
		t.Run(name, func(t *testing.T) {
			current := maps.Clone(release)
			maps.Copy(current, c.edits)
			diff, err := diffOf(t, release, current)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, change := range diff.broken {
				got = append(got, change.name)
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %v, want %v", diff.broken, c.want)
			}
		})
	}
}

func TestBrokenCodeIsAnError(t *testing.T) {
	_, err := diffOf(t, tree{"node": "type A int"}, tree{"node": "type A Missing"})
	if err == nil || !strings.Contains(err.Error(), "Missing") {
		t.Errorf("got %v, want an error that names Missing", err)
	}
}

func TestTypesOfLibrariesAreCompared(t *testing.T) {
	const same = `import "net"; func Same(net.Conn); ` // net imports a vendored package, and may use cgo
	diff, err := diffOf(t, tree{"node": same + "func Serve(net.Conn)"}, tree{"node": same + "func Serve(net.Listener)"})
	if err != nil || len(diff.broken) != 1 || diff.broken[0].name != "node.Serve" {
		t.Errorf("got %v, %v, want node.Serve", diff.broken, err)
	}
}

func TestKnownListMustMatchExactly(t *testing.T) {
	changes := []change{{"node.A", "removed"}, {"node.B", "removed"}}
	if err := matchKnown(changes, "# comment\nnode.A\n\nnode.B # why\n"); err != nil {
		t.Error(err)
	}
	for list, want := range map[string]string{
		"node.A":                 "node.B: removed",
		"node.A\nnode.B\nnode.C": "node.C: compatible again",
	} {
		if err := matchKnown(changes, list); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("list %q: got %v, want %q", list, err, want)
		}
	}
}
