//go:build e2e

package e2e

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"testing"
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
