//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"time"
)

// ending is a way in which the source stops being true. Each step begins at a random request of a fetch.
type ending struct {
	name  string
	steps int
	step  func(c *liveCloud, rng *rand.Rand)
}

var endings = []ending{
	{"empty", 1, func(c *liveCloud, _ *rand.Rand) { clear(c.rows); c.messages = nil }},
	{"freeze", 1, func(c *liveCloud, _ *rand.Rand) { c.frozen = true }},
	{"anonymise", 1, func(c *liveCloud, rng *rand.Rand) {
		dated := rng.IntN(2) == 0
		for _, r := range c.rows {
			if r.columns["a"], r.columns["b"], r.columns["name"] = "***", "***", "***"+r.id; dated {
				r.updated = time.Now()
			}
		}
		for i := range c.messages {
			c.messages[i].Data = "***"
		}
	}},
	{"shrink", 5, func(c *liveCloud, rng *rand.Rand) {
		for _, class := range slices.Sorted(maps.Keys(memberColumns)) {
			if rows := c.class(class); len(rows) > 0 {
				delete(c.rows, rows[rng.IntN(len(rows))].id)
			}
		}
	}},
}

// sunset ends the source, and checks that nothing that had arrived is lost: in the live app, in a new
// one, and in the directory.
func (m *cutoverModel) sunset(end ending, steps *rand.Rand) {
	m.locked(func() {
		for i := range 6 {
			m.cloud.messages = append(m.cloud.messages, cloudMessage{
				ID: m.fresh(), Conversation: m.create("_Conversation").id, From: "ann", Data: fmt.Sprint("hello ", i), Timestamp: time.Now().UnixMilli() - 100 + int64(i),
			})
		}
	})
	m.expect(true, "", m.fetch()...)
	m.expect(true, "", "app", "import", "--confirm-deletions=100", m.dir)
	_, _ = m.run(0, "leancloud", "confirm", m.dir)
	live, fetched, good := m.contents(), m.importedAnew(), time.Now().Format(time.RFC3339Nano)
	m.expect(true, "", m.fetch()...) // an ordinary day, which outdates that one
	m.expect(true, "", "app", "import", m.dir)

	for range end.steps {
		wait := steps.IntN(40)
		step := func() { end.step(&m.cloud, m.rng); m.between = nil }
		m.locked(func() {
			m.between = func() {
				if wait--; wait < 0 {
					step()
				}
			}
		})
		_, _ = m.run(0, m.fetch()...)
		m.locked(func() {
			if m.between != nil {
				step()
			}
		})
		_, _ = m.run(1+steps.IntN(70), m.fetch()...)
		_, _ = m.run(1+steps.IntN(70), "app", "import", m.dir)
		_, _ = m.run(0, "app", "import", m.dir)
	}
	var late string
	m.locked(func() { late = m.create("Post").id })
	if _, err := m.run(0, m.fetch()...); end.name == "empty" && err == nil {
		m.t.Error("the fetch of an emptied app succeeds")
	}
	if out, err := m.run(0, "app", "import", m.dir); err == nil || !strings.Contains(out, "need confirmation") {
		m.t.Errorf("the import does not wait for confirmation: %v\n%s", err, out)
	}
	if m.find("Post", "{}")[late] == nil {
		m.t.Error("a new row has not arrived")
	}

	// What the source lost before the guard could tell is undone, and no later import repeats it.
	_, _ = m.run(1+steps.IntN(10), "app", "import-undo", "--since", good)
	_, _ = m.run(0, "app", "import-undo", "--since", good)
	_, _ = m.run(0, "app", "import", "--resend", m.dir)
	m.keeps("the live app", live, m.contents())
	m.expect(true, "", "app", "import", "--add-only", m.dir)
	m.keeps("the live app after --add-only", live, m.contents())
	m.expect(false, "import-undo", "app", "import", "--as-of", good, m.dir)
	m.keeps("the directory", fetched, m.importedAnew("--as-of", good))
	delete(fetched, "rules") // a new app has no clients to lock out
	if end.steps == 1 {
		m.keeps("a new app", fetched, m.importedAnew())
		return
	}
	// The first steps of a slow loss look like ordinary days, so their rows need a flag.
	other := newCutover(m.t, m.c)
	other.expect(true, "", "app", "import", "--add-only", m.dir)
	other.expect(true, "", "app", "import", "--as-of", good, "--restore-deleted", m.dir)
	m.keeps("a new app", fetched, other.contents())
}

func (o *cutover) keeps(where string, before, after map[string]string) {
	o.t.Helper()
	for _, key := range slices.Sorted(maps.Keys(before)) {
		if after[key] != before[key] {
			o.t.Errorf("in %s, %s is %q, and was %q", where, key, after[key], before[key])
		}
	}
}

// importedAnew returns the contents of a new app after an import of the directory.
func (o *cutover) importedAnew(flags ...string) map[string]string {
	other := newCutover(o.t, o.c)
	out, _ := other.run(0, append([]string{"app", "import", o.dir}, flags...)...)
	contents := other.contents()
	if len(contents) <= 1 {
		o.t.Errorf("an import with %v brings nothing:\n%s", flags, out)
	}
	return contents
}

// contents describes the rules of posts, and each row with its members and messages.
func (o *cutover) contents() map[string]string {
	all := map[string]string{"rules": fmt.Sprint(o.rest(http.MethodGet, "/1.1/classes/_Permission/Post", "")["create"])}
	for class, column := range memberColumns {
		for id, row := range o.find(class, "{}") {
			var members []string
			switch class {
			case "_User":
			case "_Conversation":
				var history []cloudMessage
				o.request(http.MethodGet, "/1.2/rtm/conversations/"+id+"/messages", "", &history)
				members = append(strings.Fields(strings.Trim(fmt.Sprint(row["m"]), "[]")), fmt.Sprint(history))
			default:
				members = o.related(class, id, column)
			}
			slices.Sort(members)
			all[class+" "+id] = fmt.Sprint([]any{row["a"], row["b"], row["name"], members})
		}
	}
	return all
}
