//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

// TestCutoverGuardsDeletions: only an intact fetch deletes, and many rows only with confirmation.
func TestCutoverGuardsDeletions(t *testing.T) {
	slow(t)
	t.Parallel()
	o := newCutover(t, Start(t))
	var posts []*cloudRow
	o.locked(func() {
		for range 10 {
			posts = append(posts, o.create("Post"))
		}
	})
	imports := func(success bool, text string, left int, flags ...string) {
		t.Helper()
		o.expect(success, text, append([]string{"app", "import", o.dir}, flags...)...)
		if n := len(o.find("Post", "{}")); n != left {
			t.Fatalf("after an import with %v there are %d posts, want %d", flags, n, left)
		}
	}
	o.expect(true, "", o.fetch()...)
	imports(true, "", 10)

	whole := must[[]byte](t)(os.ReadFile(filepath.Join(o.dir, "classes/Post.jsonl")))
	_, rest, _ := bytes.Cut(whole, []byte("\n"))
	writeTree(t, o.dir, map[string]string{"classes/Post.jsonl": string(rest)})
	imports(false, "it deletes nothing, because it is damaged", 10)

	o.locked(func() {
		for _, r := range posts[:8] {
			delete(o.cloud.rows, r.id)
		}
	})
	o.rest(http.MethodPost, "/1.1/classes/Post", `{}`)
	o.rest(http.MethodPut, "/1.1/classes/Post/"+posts[0].id, `{"a":"paid"}`)
	o.expect(true, "", o.fetch()...)
	imports(true, "would delete: Post "+posts[1].id, 11, "--dry-run")
	imports(false, "deleted in the source, but still here: Post "+posts[1].id, 11, "--verify")
	imports(false, "--confirm-deletions=7", 11, "--confirm-deletions=6")
	imports(true, "conflict: Post "+posts[0].id, 4, "--confirm-deletions=7")
	imports(true, "1 row that was created here", 4, "--verify")

	o.locked(func() { // the source had only hidden them
		for _, r := range posts {
			o.cloud.rows[r.id] = r
		}
	})
	o.rest(http.MethodDelete, "/1.1/classes/Post/"+posts[9].id, "")
	o.expect(true, "", o.fetch()...)
	imports(true, "it was deleted here", 10)
	imports(true, "", 11, "--restore-deleted")

	var role *cloudRow
	for _, change := range []func(){
		func() { role = o.create("_Role"); role.members[o.create("_User").id] = true },
		func() { delete(o.cloud.rows, role.id) },
		func() { o.cloud.rows[role.id] = role },
	} {
		o.locked(change)
		o.expect(true, "", o.fetch()...)
		imports(true, "", 11)
	}
	if members := o.find("_User", `{"$relatedTo":{"key":"users","object":{"__type":"Pointer","className":"_Role","objectId":"`+role.id+`"}}}`); len(members) != 1 {
		t.Errorf("a restored role has %d members, want 1", len(members))
	}
}

// TestCutoverEarlierFetch: after --add-only, an earlier fetch removes what it lacks, but nothing that came
// later, and its wider rules need confirmation.
func TestCutoverEarlierFetch(t *testing.T) {
	slow(t)
	t.Parallel()
	o := newCutover(t, Start(t))
	var role, former, later *cloudRow
	day := func(change func()) string {
		o.locked(func() { change(); role.updated = time.Now() })
		o.expect(true, "", o.fetch()...)
		o.expect(true, "", "app", "import", "--add-only", o.dir)
		return time.Now().Format(time.RFC3339Nano)
	}
	day(func() {
		role, former, later = o.create("_Role"), o.create("_User"), o.create("_User")
		role.members[former.id] = true
	})
	good, copied := day(func() { clear(role.members) }), t.TempDir()
	if err := os.CopyFS(copied, os.DirFS(o.dir)); err != nil {
		t.Fatal(err)
	}
	day(func() { role.members[later.id], o.cloud.restricted = true, true })
	o.expect(false, "it removes no member", "app", "import", copied)
	o.expect(false, "would widen access, and waits: rules of Post: hidden.b", "app", "import", "--as-of", good, o.dir)
	o.expect(true, "hidden.b", "app", "import", "--as-of", good, "--confirm-rules", o.dir)
	if got := o.related("_Role", role.id, "users"); !slices.Equal(got, []string{later.id}) {
		t.Errorf("the role has %v, want only %s", got, later.id)
	}

	// Release 0.5.0 recorded an emptied fetch as imported where it had deleted nothing.
	day(func() { clear(role.members) })
	o.locked(func() { clear(o.cloud.rows) })
	emptied := time.Now().UnixMilli() - 1
	o.expect(false, "", o.fetch()...)
	o.post("/v1/app/import", fmt.Sprintf(`{"part":"role-members","op":"watermark","origin":{"taken":%d,"proven":%[1]d}}`, emptied))
	o.expect(false, "deleted: member "+later.id, "app", "import", o.dir)
}
