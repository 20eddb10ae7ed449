package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/template"
)

// documentText is the document's prose, with a place for each table.
//
//go:embed performance.md.tmpl
var documentText string

// document is what the prose has places for. Empty: not measured, and left out.
type document struct {
	Machine    string
	Others     string // what other programs took; empty: next to nothing
	Commit     string
	NATS       string
	Ejabberd   *chatResult
	ChatShards int
	LongRun    string
	Sections   map[string]string // their tables
}

// publish writes the document, and replaces the reports and the plot in dir.
func (b *book) publish(groups []group, dir, path string) error {
	of, err := b.commit()
	if err != nil {
		return err
	}
	text, err := b.document(groups, of)
	if err != nil {
		return err
	}
	published := &book{dir: dir, records: map[string]*record{}}
	if err := published.adopt(b, of); err != nil {
		return err
	}
	for _, name := range b.missing(groups) {
		if err := os.RemoveAll(filepath.Join(dir, name+".json")); err != nil {
			return fmt.Errorf("remove an old report: %w", err)
		}
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		return fmt.Errorf("write the document: %w", err)
	}
	return b.chatCurves().save(filepath.Join(dir, "chat.svg"))
}

// document fills in the prose.
func (b *book) document(groups []group, ofCommit string) (string, error) {
	t, err := template.New("performance").Funcs(template.FuncMap{"number": number}).Parse(documentText)
	if err != nil {
		return "", fmt.Errorf("read the document's template: %w", err)
	}
	d := document{
		Machine: b.machine(groups), Others: b.others(), Commit: ofCommit, LongRun: b.longRun(), Sections: map[string]string{},
		NATS: natsTable(decode[result](b, natsFew), decode[result](b, natsMany)), Ejabberd: decode[chatResult](b, ejabberdStep),
	}
	if r := cmp.Or(b.records[chatSearch], b.records[chatLong]); r != nil {
		d.ChatShards = r.Shards
	}
	for name, l := range layouts() {
		d.Sections[name] = b.table(groups, name, l)
	}
	var out strings.Builder
	if err := t.Execute(&out, d); err != nil {
		return "", fmt.Errorf("write the document: %w", err)
	}
	return out.String(), nil
}

// machine is what the first step that was measured says of it.
func (b *book) machine(groups []group) string {
	for _, g := range groups {
		for _, s := range g.steps {
			if m := b.report(s.name).Machine; m.CPU != "" {
				return fmt.Sprintf("%d cores of %s, %s, %s", m.Cores, m.CPU, m.Kernel, m.Go)
			}
		}
	}
	return ""
}

// others says how much of the machine others had, if it is worth saying.
func (b *book) others() string {
	const worthSaying = 0.1
	var all []float64
	for _, r := range b.records {
		if r.Others != nil {
			all = append(all, *r.Others)
		}
	}
	if len(all) == 0 || slices.Max(all) < worthSaying {
		return ""
	}
	return fmt.Sprintf("%.1f to %.1f", slices.Min(all), slices.Max(all))
}

// table makes a section's table; empty: nothing was measured for it.
func (b *book) table(groups []group, name string, l layout) string {
	var titles []string
	byTitle := map[string][]report{}
	for _, g := range groups {
		for _, one := range g.steps {
			if g.section != name || b.records[one.name] == nil {
				continue
			}
			title := cmp.Or(one.title, one.name)
			if byTitle[title] == nil {
				titles = append(titles, title)
			}
			byTitle[title] = append(byTitle[title], b.report(one.name))
		}
	}
	var rows [][]string
	for _, title := range titles {
		all := slices.SortedStableFunc(slices.Values(byTitle[title]), func(a, b report) int { return cmp.Compare(a.Completed, b.Completed) })
		rows = append(rows, l.rows(title, &all[len(all)/2])...)
	}
	if len(rows) == 0 {
		return ""
	}
	return markdownTable(l.heads, rows)
}
