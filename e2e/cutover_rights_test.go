//go:build e2e

package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// importWay is one of the documented ways from a directory to a cluster. Each step has the arguments of
// an import. FIRST and GOOD stand for the times of the first and the last good fetch, COPY for the
// directory after the first, and EXPORT for the console's export of that day.
type importWay struct {
	first, daily string   // after the first fetch, and after each ordinary one
	last         []string // after the source has ended
}

var importWays = map[string]importWay{
	"new":                    {last: []string{"DIR"}},
	"new with an old export": {last: []string{"--add-only EXPORT DIR"}},
	"new as of":              {last: []string{"--as-of GOOD DIR"}},
	"new and then older":     {last: []string{"--add-only DIR", "--as-of FIRST DIR", "COPY"}},
	"older and then new":     {last: []string{"--as-of FIRST DIR", "DIR"}},
	"live":                   {"DIR", "DIR", []string{"DIR"}},
	"live on the last day":   {"DIR", "--add-only DIR", []string{"--add-only DIR", "--as-of GOOD DIR"}},
}

// rightsEndings are ways in which the source ends, and drops protections as it does.
var rightsEndings = []ending{
	endings[0],
	{"reopen", 1, func(c *liveCloud, _ *rand.Rand) {
		for i, r := range c.class("Post") {
			if r.acl["*"], r.updated = true, time.Now(); i > 1 {
				delete(c.rows, r.id)
			}
		}
		c.restricted = false
	}},
	{"lists vanish", 1, func(c *liveCloud, _ *rand.Rand) { clear(c.lists) }},
	endings[2],
	{"messaging closes", 1, func(c *liveCloud, _ *rand.Rand) { c.noChats = true }},
}

// rightsModel is a source whose users lose rights.
type rightsModel struct {
	*cutover

	rng                 *rand.Rand
	admins              *cloudRow
	users, posts, chats []*cloudRow
	oldLogins           []map[string]string // the columns of accounts before a deletion or a new password
	names               map[string]string   // see importWay
}

// TestCutoverKeepsRightsRemoved removes rights and rows at random on ordinary days, ends the source, and
// imports in each way, once killed and once to the end. Everybody must then have exactly the access of
// the last good day. The variables of TestCutoverEqualsModel apply.
func TestCutoverKeepsRightsRemoved(t *testing.T) {
	slow(t)
	t.Parallel()
	c := StartIn(t, cmp.Or(os.Getenv("QUORATE_RELEASED"), binary(t)), t.TempDir())
	seeds, _ := strconv.Atoi(os.Getenv("CUTOVER_SEEDS"))
	for seed := range uint64(max(seeds, len(rightsEndings))) {
		end := rightsEndings[int(seed)%len(rightsEndings)]
		t.Run(fmt.Sprint("seed ", seed, " ", end.name), func(t *testing.T) {
			(&rightsModel{cutover: newCutover(t, c), rng: rand.New(rand.NewPCG(seed, 2))}).play(end)
		})
	}
}

func (m *rightsModel) play(end ending) {
	fetch := []string{"leancloud", "fetch", "--skip=lists/unread,lists/blocking", m.dir}
	m.locked(m.fill)
	m.expect(true, "", fetch...)
	m.saveFirstDay()
	ways, apps := slices.Sorted(maps.Keys(importWays)), map[string]*cutover{}
	for _, way := range ways {
		apps[way] = newCutover(m.t, m.c, "--setting=leanmessage.blacklist=on", "--setting=leanmessage.roles=on", "--setting=conversation.join=invited")
		m.importInto(apps[way], importWays[way].first)
	}
	removals := m.removals()
	m.rng.Shuffle(len(removals), func(i, j int) { removals[i], removals[j] = removals[j], removals[i] })
	for day := range slices.Chunk(removals, len(removals)/2+1) {
		for _, remove := range day {
			m.locked(remove)
		}
		m.expect(true, "", fetch...)
		for _, way := range ways {
			m.importInto(apps[way], importWays[way].daily)
		}
	}
	want := m.accessAtSource()
	m.names["GOOD"] = time.Now().Format(time.RFC3339Nano)
	m.locked(func() { end.step(&m.cloud, m.rng) })
	_, _ = m.run(1+m.rng.IntN(70), fetch...)
	_, _ = m.run(0, fetch...)
	for _, way := range ways {
		for _, step := range importWays[way].last {
			m.importInto(apps[way], step)
		}
		got := m.accessAt(apps[way])
		for _, right := range slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(got)), maps.Keys(want))))) {
			if got[right] != want[right] {
				m.t.Errorf("%s: %s is %v, and was %v", way, right, got[right], want[right])
			}
		}
	}
}

func (m *rightsModel) fill() {
	m.cloud.restricted, m.cloud.lists, m.admins = true, map[string][]string{}, m.create("_Role")
	m.admins.columns["name"] = "admin"
	for i := range 8 {
		m.users = append(m.users, m.create("_User"))
		setMember(m.admins.members, m.users[i].id, i < 5)
	}
	for range 10 {
		post := m.create("Post")
		post.acl = map[string]bool{"role:admin": true, m.any(m.users).id: true}
		m.posts = append(m.posts, post)
	}
	for range 4 {
		chat := m.create("_Conversation")
		chat.members = map[string]bool{"ann": true, "bob": true, "cy": true, "dan": true}
		m.cloud.lists[chat.id+bansPath], m.cloud.lists[chat.id+mutesPath], m.cloud.lists[chat.id+managersPath] = []string{"troll"}, []string{"bob"}, []string{"ann"}
		m.cloud.messages = append(m.cloud.messages, cloudMessage{ID: m.fresh(), Conversation: chat.id, From: "ann", Data: "hello", Timestamp: time.Now().UnixMilli() - 100})
		m.chats = append(m.chats, chat)
	}
}

func (m *rightsModel) saveFirstDay() {
	m.names = map[string]string{"DIR": m.dir, "FIRST": time.Now().Format(time.RFC3339Nano), "COPY": m.t.TempDir(), "EXPORT": filepath.Join(m.t.TempDir(), "export.tar.gz")}
	if err := cmp.Or(os.CopyFS(m.names["COPY"], os.DirFS(m.dir)), os.WriteFile(m.names["EXPORT"], m.cloud.export(false), 0o600)); err != nil {
		m.t.Fatal(err)
	}
}

// any returns one of some rows that the source still has.
func (m *rightsModel) any(rows []*cloudRow) *cloudRow {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r *cloudRow) bool { return m.cloud.rows[r.id] == nil })
	return rows[m.rng.IntN(len(rows))]
}

func (m *rightsModel) removals() []func() {
	touch := func(r *cloudRow) *cloudRow { r.updated = time.Now(); return r }
	account := func() *cloudRow {
		user := touch(m.any(m.users))
		m.oldLogins = append(m.oldLogins, maps.Clone(user.columns))
		return user
	}
	return []func(){
		func() { // and somebody else takes the name
			deleted, next := account(), m.create("_User")
			delete(m.cloud.rows, deleted.id)
			next.columns["username"], m.users = deleted.columns["username"], append(m.users, next)
		},
		func() {
			maps.Copy(account().columns, map[string]string{"password": m.fresh(), "sessionToken": m.fresh()})
		},
		func() { delete(touch(m.admins).members, m.any(m.users[:5]).id) },
		func() { delete(m.cloud.rows, m.any(m.posts).id) },
		func() { delete(touch(m.any(m.posts)).acl, "role:admin") },
		func() { delete(m.any(m.posts).acl, "role:admin") }, // without a new updatedAt
		func() { delete(m.cloud.rows, m.any(m.chats).id) },
		func() { delete(touch(m.any(m.chats)).members, "cy") },
		func() { delete(m.any(m.chats).members, "dan") },
		func() { delete(m.cloud.lists, m.any(m.chats).id+managersPath) },
		func() { m.cloud.lists[m.any(m.chats).id+bansPath] = []string{"spammer", "troll"} },
	}
}

func (m *rightsModel) importInto(app *cutover, step string) {
	if step == "" {
		return
	}
	args := []string{"app", "import"}
	for word := range strings.FieldsSeq(step) {
		args = append(args, cmp.Or(m.names[word], word))
	}
	ended := m.names["GOOD"] != ""
	if ended {
		_, _ = app.run(1+m.rng.IntN(150), args...)
	}
	if out, err := app.run(0, args...); err != nil && (!ended && step == "DIR" || strings.Contains(step, "GOOD") || strings.Contains(step, "EXPORT")) { // others report a loss, or the taken name
		m.t.Errorf("%s: %v\n%s", step, err, out)
	}
}

func (m *rightsModel) accessAtSource() map[string]bool {
	all := map[string]bool{}
	for _, user := range m.cloud.class("_User") {
		admin := m.admins.members[user.id]
		all["session "+user.columns["sessionToken"]], all[user.id+" creates posts"] = true, admin
		for _, post := range m.cloud.class("Post") {
			all[user.id+" reads "+post.id] = post.acl[user.id] || admin && post.acl["role:admin"]
		}
	}
	for _, chat := range m.cloud.class("_Conversation") {
		for member := range chat.members {
			all[member+" in "+chat.id+"/members"] = true
		}
		for _, list := range []string{bansPath, mutesPath, managersPath} {
			for _, user := range m.cloud.lists[chat.id+list] {
				all[user+" in "+chat.id+list] = true
			}
		}
	}
	return all
}

// accessAt tries what accessAtSource lists, with the users' own sessions.
func (m *rightsModel) accessAt(app *cutover) map[string]bool {
	all, logins := map[string]bool{}, slices.Clone(m.oldLogins)
	for _, user := range m.users {
		logins = append(logins, user.columns)
		var found struct {
			Results []struct{ ObjectID, B string }
		}
		_ = json.Unmarshal([]byte(app.c.as(user.columns["sessionToken"], http.MethodGet, "/1.1/classes/Post", "")), &found)
		for _, post := range found.Results {
			all[user.id+" reads "+post.ObjectID], all[user.id+" reads a hidden column"] = true, post.B != ""
		}
		all[user.id+" creates posts"] = strings.Contains(app.c.as(user.columns["sessionToken"], http.MethodPost, "/1.1/classes/Post", `{"ACL":{}}`), "objectId")
	}
	for _, login := range logins {
		all["session "+login["sessionToken"]] = strings.Contains(app.c.as(login["sessionToken"], http.MethodGet, "/1.1/users/me", ""), login["username"])
	}
	for _, old := range m.oldLogins {
		all["password "+old["password"]] = app.rest(http.MethodPost, "/1.1/login", fmt.Sprintf(`{"username":%q,"password":%q}`, old["username"], old["password"])) != nil
	}
	for id := range app.find("_Conversation", "{}") {
		all["a stranger joins "+id] = !strings.Contains(app.post("/v1/add_members", fmt.Sprintf(`{"as_user":"eve","conversation":%q,"users":["eve"]}`, id)), "not_member")
		for _, list := range []string{"/members", bansPath, mutesPath, managersPath} {
			var page struct {
				Result  []string
				Clients []string `json:"client_ids"`
				Results []struct{ ClientID, Role string }
			}
			app.request(http.MethodGet, "/1.2/rtm/conversations/"+id+list, "", &page)
			for _, user := range slices.Concat(page.Result, page.Clients) {
				all[user+" in "+id+list] = true
			}
			for _, info := range page.Results {
				all[info.ClientID+" in "+id+list] = info.Role == "Manager"
			}
		}
	}
	return all
}
