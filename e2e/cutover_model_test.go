//go:build e2e

package e2e

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// modelRow is what a user expects of a row: a value written here stays, any other follows the source,
// and a deletion on either side holds, unless that would lose a post or chat that was changed here.
type modelRow struct {
	*cloudRow

	written                            map[string]string // here; "" is a removal
	touched, deletedHere, deletedThere bool
	revoked                            []string // session tokens

	// Members at the last complete import, and how often each side has changed one since.
	base, here                map[string]bool
	toggledHere, toggledThere map[string]int
}

func (r *modelRow) exists() bool {
	return !r.deletedHere && (!r.deletedThere || r.touched && (r.class == "Post" || r.class == "_Conversation"))
}

func (r *modelRow) value(column string) string {
	if value, ok := r.written[column]; ok {
		return value
	}
	return r.columns[column]
}

type cutoverModel struct {
	*cutover

	rng  *rand.Rand
	rows []*modelRow
}

// TestCutoverEqualsModel writes and deletes at random on both sides, between fetches and imports that
// are killed at random requests. Then the source ends in one of four ways.
// CUTOVER_SEEDS=N runs more seeds, and QUORATE_RELEASED another binary.
func TestCutoverEqualsModel(t *testing.T) {
	slow(t)
	t.Parallel()
	c := StartIn(t, cmp.Or(os.Getenv("QUORATE_RELEASED"), binary(t)), t.TempDir())
	seeds, _ := strconv.Atoi(os.Getenv("CUTOVER_SEEDS"))
	for seed := range uint64(max(seeds, len(endings))) {
		end := endings[int(seed)%len(endings)]
		t.Run(fmt.Sprint("seed ", seed, " ", end.name), func(t *testing.T) {
			m := &cutoverModel{cutover: newCutover(t, c), rng: rand.New(rand.NewPCG(seed, 0))}
			steps, rounds := rand.New(rand.NewPCG(seed, 1)), 4
			if seed >= 2 {
				rounds = 1 + steps.IntN(4)
			}
			if m.play(steps, rounds); !t.Failed() {
				m.sunset(end, steps)
			}
		})
	}
}

func (m *cutoverModel) play(steps *rand.Rand, rounds int) {
	m.locked(func() {
		for _, class := range slices.Repeat(slices.Sorted(maps.Keys(memberColumns)), 5) {
			m.add(class)
		}
	})
	var older []string
	for range rounds {
		m.locked(func() { m.between = m.sometimesWriteThere })
		for range 3 {
			m.writeBoth()
			_, _ = m.run(1+steps.IntN(70), m.fetch()...)
			m.writeBoth()
			_, _ = m.run(1+steps.IntN(70), "app", "import", fmt.Sprint("--resend=", steps.IntN(4) == 0), m.dir)
		}
		m.locked(func() { m.between = nil })
		if out, err := m.run(0, m.fetch()...); strings.Contains(out, "looks emptied or anonymised") { // the model has rewritten nine rows in ten
			m.expect(true, "", "leancloud", "confirm", m.dir)
			m.expect(true, "", m.fetch()...)
		} else if err != nil {
			m.t.Fatalf("fetch: %v\n%s", err, out)
		}
		if out, err := m.run(0, "app", "import", m.dir); strings.Contains(out, "need confirmation") {
			m.expect(true, "", "app", "import", "--confirm-deletions=100", m.dir)
		} else if err != nil {
			m.t.Errorf("import: %v\n%s", err, out)
		}
		if len(older) > 0 {
			m.expect(true, "", "app", "import", "--resend", older[steps.IntN(len(older))])
		}
		if m.locked(m.check); m.t.Failed() {
			return
		}
		m.expect(true, "", "app", "import", "--verify", m.dir)
		older = append(older, m.t.TempDir())
		if err := os.CopyFS(older[len(older)-1], os.DirFS(m.dir)); err != nil {
			m.t.Fatal(err)
		}
	}
}

func (o *cutover) locked(do func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	do()
}

func (m *cutoverModel) add(class string) {
	m.rows = append(m.rows, &modelRow{
		cloudRow: m.create(class), written: map[string]string{}, here: map[string]bool{}, toggledHere: map[string]int{}, toggledThere: map[string]int{},
	})
}

func (m *cutoverModel) writeBoth() {
	m.locked(func() {
		for range 5 {
			m.writeThere()
			m.writeThere()
			m.writeHere()
		}
	})
}

func (m *cutoverModel) sometimesWriteThere() {
	if m.rng.IntN(10) == 0 {
		m.writeThere()
	}
}

// pick returns a row, a column, and one of the three oldest users that both sides have not deleted.
func (m *cutoverModel) pick() (r *modelRow, column, member string) {
	users := slices.DeleteFunc(slices.Clone(m.rows), func(r *modelRow) bool { return r.class != "_User" || !r.exists() })
	if len(users) > 0 {
		member = users[m.rng.IntN(min(3, len(users)))].id
	}
	return m.rows[m.rng.IntN(len(m.rows))], []string{"a", "b"}[m.rng.IntN(2)], member
}

// writeThere avoids the two cases in which the result depends on how far a killed import has come: setting a
// column that it has removed, and changing a member back that was also changed here.
func (m *cutoverModel) writeThere() {
	r, column, member := m.pick()
	switch n := m.rng.IntN(40); {
	case n < 3:
		m.add(r.class)
	case r.deletedThere:
	case n < 5:
		r.deletedThere = true
		delete(m.cloud.rows, r.id)
	case n < 7:
		delete(r.columns, column)
	case n < 20 && r.columns[column] != "":
		r.columns[column] = m.fresh()
	case r.class == "_User":
		r.revoked = append(r.revoked, r.columns["sessionToken"])
		r.columns["password"], r.columns["sessionToken"] = m.fresh(), m.fresh()
	case member != "" && (r.here[member] == r.base[member] || r.toggledThere[member] == 0):
		r.toggledThere[member]++
		setMember(r.members, member, !r.members[member])
	}
	r.updated = slices.MaxFunc([]time.Time{time.Now(), r.updated.Add(time.Millisecond)}, time.Time.Compare)
	m.t.Logf("there: %s %s %v %v deleted=%v", r.class, r.id, r.columns, r.members, r.deletedThere)
}

func setMember(set map[string]bool, member string, in bool) {
	if set[member] = true; !in {
		delete(set, member)
	}
}

func (m *cutoverModel) writeHere() {
	r, column, member := m.pick()
	stored, at := m.find(r.class, "{}")[r.id], "/1.1/classes/"+r.class+"/"+r.id
	put := func(column, value, text string) {
		if m.rest(http.MethodPut, at, fmt.Sprintf(`{%q:%s}`, column, text)) != nil {
			r.written[column], r.touched = value, true
		}
	}
	switch n, value := m.rng.IntN(40), m.fresh(); {
	case stored == nil:
		return
	case n < 2:
		r.deletedHere = m.rest(http.MethodDelete, at, "") != nil
	case n < 5 && stored[column] != nil && r.written[column] == "":
		put(column, "", `{"__op":"Delete"}`)
	case n < 14:
		put(column, value, strconv.Quote(value))
	case r.class == "_User" && n < 22:
		put("password", value, strconv.Quote(value))
	case r.class != "_User" && member != "" && r.toggledThere[member] == 0 && r.toggledHere[member] == 0 && !r.deletedThere:
		m.toggleHere(r, member)
	}
	m.t.Logf("here: %s %s %v %v deleted=%v", r.class, r.id, r.written, r.here, r.deletedHere)
}

func (m *cutoverModel) toggleHere(r *modelRow, member string) {
	method, op := http.MethodPost, "AddRelation"
	if r.here[member] {
		method, op = http.MethodDelete, "RemoveRelation"
	}
	at, body := "/1.2/rtm/conversations/"+r.id+"/members", fmt.Sprintf(`{"client_ids":[%q]}`, member)
	if r.class != "_Conversation" {
		method, at = http.MethodPut, "/1.1/classes/"+r.class+"/"+r.id
		body = fmt.Sprintf(`{%q:{"__op":%q,"objects":[{"__type":"Pointer","className":"_User","objectId":%q}]}}`, memberColumns[r.class], op, member)
	}
	if m.rest(method, at, body) != nil {
		r.toggledHere[member], r.touched = 1, true
		setMember(r.here, member, !r.here[member])
	}
}

// check compares the cluster with the model, after a complete fetch and import.
func (m *cutoverModel) check() {
	stored := map[string]map[string]any{}
	for class := range memberColumns {
		maps.Copy(stored, m.find(class, "{}"))
	}
	for _, r := range m.rows {
		if exists := stored[r.id] != nil; exists != r.exists() {
			m.t.Errorf("%s %s exists: %v, want %v", r.class, r.id, exists, r.exists())
		}
		if stored[r.id] == nil {
			continue
		}
		for _, column := range []string{"a", "b"} {
			_, written := r.written[column]
			if got, _ := stored[r.id][column].(string); got != r.value(column) && (written || !r.deletedThere) {
				m.t.Errorf("%s %s has %s=%q, want %q", r.class, r.id, column, got, r.value(column))
			}
		}
		if r.class == "_User" {
			m.checkAccount(r)
		} else if !r.deletedThere {
			m.checkMembers(r, stored)
		}
	}
}

func (m *cutoverModel) checkAccount(r *modelRow) {
	if m.rest(http.MethodPost, "/1.1/login", fmt.Sprintf(`{"username":%q,"password":%q}`, r.id, r.value("password"))) == nil {
		m.t.Errorf("user %s cannot sign in with %s", r.id, r.value("password"))
	}
	for _, token := range append(r.revoked, r.columns["sessionToken"]) {
		want := token == r.columns["sessionToken"] && r.written["password"] == ""
		if got := strings.Contains(m.c.as(token, http.MethodGet, "/1.1/users/me", ""), r.id); got != want {
			m.t.Errorf("session %s of user %s works: %v, want %v", token, r.id, got, want)
		}
	}
}

func (m *cutoverModel) checkMembers(r *modelRow, stored map[string]map[string]any) {
	for member := range r.toggledThere {
		if r.members[member] != r.base[member] {
			setMember(r.here, member, r.members[member])
		}
	}
	r.base, r.toggledHere, r.toggledThere = maps.Clone(r.members), map[string]int{}, map[string]int{}
	want := slices.Sorted(maps.Keys(r.here))
	var got []string
	if r.class == "_Conversation" {
		members, _ := stored[r.id]["m"].([]any)
		for _, member := range members {
			got = append(got, member.(string))
		}
	} else {
		got, want = m.related(r.class, r.id, memberColumns[r.class]), slices.DeleteFunc(want, func(id string) bool { return stored[id] == nil })
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		m.t.Errorf("%s %s has the members %v, want %v", r.class, r.id, got, want)
	}
}
