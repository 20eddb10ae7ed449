//go:build e2e

package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// fetchAfter changes the source, fetches, and returns a time that selects that fetch.
func (o *cutover) fetchAfter(change func(), flags ...string) string {
	o.locked(change)
	_, _ = o.run(0, append(o.fetch(), flags...)...) // it exits with 1 for an emptied app
	return time.Now().Format(time.RFC3339Nano)
}

func (o *cutover) wantRows(users, posts int) {
	o.t.Helper()
	if u, p := len(o.find("_User", "{}")), len(o.find("Post", "{}")); u != users || p != posts {
		o.t.Fatalf("%d users and %d posts, want %d and %d", u, p, users, posts)
	}
}

// TestCutoverAfterAnEarlierLoss: the app drops its private posts, and nobody confirms that. Later an
// account is deleted, a password changes after the last export, and the app is emptied.
func TestCutoverAfterAnEarlierLoss(t *testing.T) {
	slow(t)
	t.Parallel()
	o := newCutover(t, Start(t))
	first := o.fetchAfter(func() {
		o.cloud.private = true
		for range 4 {
			for _, class := range []string{"Post", "_User", "_User", "_User"} {
				o.create(class)
			}
		}
	})
	o.expect(true, "", "app", "import", o.dir)
	dropped := o.fetchAfter(func() {
		o.cloud.private = false
		for _, post := range o.cloud.class("Post") {
			delete(o.cloud.rows, post.id)
		}
	})
	good := o.fetchAfter(func() {
		users := o.cloud.class("_User")
		delete(o.cloud.rows, users[0].id)
		users[1].columns["password"], users[1].updated = o.fresh(), time.Now()
	}, "--skip=export/data")
	o.fetchAfter(func() { // the shutdown takes two fetches
		for _, user := range o.cloud.class("_User")[4:] {
			delete(o.cloud.rows, user.id)
		}
	})
	o.fetchAfter(func() { clear(o.cloud.rows) })

	// The ordinary deletion arrives at once, and the earlier loss when it is confirmed.
	o.expect(true, "dropped: 4 in classes/Post, 1 in classes/_User. Only if", "leancloud", "history", o.dir)
	o.expect(false, "add --confirm-deletions=4", "app", "import", "--as-of", good, o.dir)
	o.wantRows(11, 4)
	o.expect(true, "", "app", "import", "--as-of", good, "--confirm-deletions=4", o.dir)
	o.expect(false, "confirm nothing", "app", "import", o.dir)
	o.wantRows(11, 0)

	newCutover(t, o.c).expect(true, "1 account changed after LeanCloud's last export", "app", "import", "--add-only", o.dir)

	// The posts are not restored under the open rules of the later fetch.
	opened := newCutover(t, o.c)
	opened.expect(true, "", "app", "import", "--as-of", dropped, o.dir)
	opened.expect(false, "more users could read them here", "app", "import", "--as-of", first, "--restore-deleted", o.dir)
	opened.wantRows(12, 0)
	opened.expect(true, "The rules are those of this fetch", "app", "import", "--as-of", first, "--confirm-rules", o.dir)
	opened.expect(true, "", "app", "import", "--as-of", first, "--restore-deleted", o.dir)
	opened.wantRows(12, 4)
	for id := range opened.find("Post", "{}") {
		if got := opened.c.as("", http.MethodGet, "/1.1/classes/Post/"+id, ""); !strings.Contains(got, "Forbidden to get") {
			t.Errorf("the app key gets %s", got)
		}
	}
}

// TestCutoverLossOfUnimportedRows: an account vanishes together with a class that the cluster never had.
func TestCutoverLossOfUnimportedRows(t *testing.T) {
	slow(t)
	t.Parallel()
	o := newCutover(t, Start(t))
	create := func(class string, n int) func() {
		return func() {
			for range n {
				o.create(class).updated = time.Now().AddDate(0, 0, -7) // a class of new rows may run empty
			}
		}
	}
	o.fetchAfter(create("_User", 12))
	o.expect(true, "", "app", "import", o.dir)
	o.fetchAfter(create("_User", 1))
	o.fetchAfter(func() { // an ordinary deletion, of an account that only an export still has
		delete(o.cloud.rows, o.cloud.class("_User")[12].id)
		create("Post", 4)()
	}, "--skip=export/data")
	lost := o.fetchAfter(func() {
		for _, row := range append(o.cloud.class("Post"), o.cloud.class("_User")[0]) {
			delete(o.cloud.rows, row.id)
		}
	})
	o.fetchAfter(func() { clear(o.cloud.rows) })
	o.expect(false, "add --confirm-deletions=5", "app", "import", "--as-of", lost, o.dir)
	o.wantRows(12, 4)
	o.expect(true, "", "app", "import", "--as-of", lost, "--confirm-deletions=5", o.dir)
	o.wantRows(11, 0)
}
