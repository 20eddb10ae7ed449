package main

import (
	"maps"
	"strings"
	"testing"
)

func TestAddedNames(t *testing.T) {
	const (
		status = "type Status struct{ ID int }; "
		page   = "type Page struct{}; "
		alias  = `import "@node/internal/admin"; type Status = admin.Report`
	)
	release := tree{
		"node":              status,
		"client":            "type Options struct{}",
		"web":               `import "@web/internal/page"; func Open() *page.Page`,
		"web/internal/page": page,
	}
	for name, c := range map[string]struct {
		edits tree
		want  string
	}{
		"nothing changes":                {},
		"declarations":                   {tree{"node": status + "const A = 1; var B Status; func C(); func d()"}, "node.A node.B node.C"},
		"a field":                        {tree{"node": "type Status struct{ ID, Zone, hidden int }"}, "node.Status.Zone"},
		"methods":                        {tree{"node": status + "func (Status) A(); func (*Status) B(); func (*Status) c()"}, "node.Status.A node.Status.B"},
		"a struct":                       {tree{"node": status + "type T struct{ A, b int }; func (*T) C()"}, "node.T node.T.A node.T.C"},
		"an interface":                   {tree{"node": status + "type T interface{ A() }"}, "node.T node.T.A"},
		"a package":                      {tree{"wireless": "func A()"}, "wireless.A"},
		"a type moves":                   {edits: tree{"node": alias, "node/internal/admin": "type Report struct{ ID int }"}},
		"a moved type grows":             {tree{"node": alias, "node/internal/admin": "type Report struct{ ID, Zone int }"}, "node.Status.Zone"},
		"an exposed internal type grows": {tree{"web/internal/page": page + "func (*Page) A()"}, "web.page.Page.A"},
		"exempt packages grow": {edits: tree{
			"client": "type Options struct{ A int }", "wire/pb": "func A()", "web/internal/page": page + "func A()", "e2e": "func A()",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			current := maps.Clone(release)
			maps.Copy(current, c.edits)
			diff, err := diffOf(t, release, current)
			if got := strings.Join(diff.added, " "); err != nil || got != c.want {
				t.Errorf("got %q, %v, want %q", got, err, c.want)
			}
		})
	}
}

func TestAddedListMustMatchExactly(t *testing.T) {
	added := []string{"node.A", "node.B"}
	if err := matchAdded(added, "# comment\n\nnode.A node.B # why\n"); err != nil {
		t.Error(err)
	}
	for list, want := range map[string]string{
		"node.A # why":               "node.B: new",
		"node.A # why\nnode.B #\n":   "node.B: listed without a reason",
		"node.A node.B node.C # why": "node.C: gone or released",
	} {
		if err := matchAdded(added, list); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("list %q: got %v, want %q", list, err, want)
		}
	}
}
