package backup

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"

	"github.com/quorate/quorate/cluster"
)

// Backups of earlier releases do not say when an app changed.
func TestRecordsWithoutChanges(t *testing.T) {
	var said strings.Builder
	a, err := Open(t.Context(), Directory{FS: vfs.NewMem(), Path: "/b"}, Options{Make: true, Say: func(format string, args ...any) { fmt.Fprintf(&said, format, args...) }})
	if err != nil {
		t.Fatal(err)
	}
	added := cluster.App{ID: "added", Key: "k", MasterKey: "m"}
	base := &Manifest{Catalog: Catalog{Apps: []cluster.App{{ID: "shop", Key: "k", MasterKey: "leaked"}}}}
	next := &Manifest{Catalog: Catalog{Apps: []cluster.App{
		added, {ID: "shop", Key: "k", MasterKey: "new", MasterKeySince: 1, Settings: map[string]string{"messages.retention": "9d"}},
	}}}
	apps, _, err := (&moment{Archive: a}).records(t.Context(), base, next)
	if diff := cmp.Diff([]cluster.App{added, {ID: "shop", Key: "k", MasterKey: "new", MasterKeySince: 1}}, apps); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
	for _, want := range []string{"changed in between: messages.retention", "app added was created in between", "stays revoked"} {
		if !strings.Contains(said.String(), want) {
			t.Errorf("%q is not in %q", want, said.String())
		}
	}
}
