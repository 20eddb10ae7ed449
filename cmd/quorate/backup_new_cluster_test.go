package main

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/wire"
)

func TestNewClusterFindsItsProgress(t *testing.T) {
	m := new(backup.Manifest)
	m.Apps = []cluster.App{{ID: "chat"}, {ID: "operator"}, {ID: "shop"}}
	for apps, want := range map[string]string{
		"operator":                     "false <nil>",
		"operator:restoring":           "false <nil>",
		"operator:restoring chat":      "true <nil>",
		"operator:restoring chat shop": "true <nil>",
		"operator chat shop":           "has the backup's apps already",
		"operator other":               "not new: it has app other",
	} {
		var list []node.AppInfo
		for app := range strings.FieldsSeq(apps) {
			id, state, _ := strings.Cut(app, ":")
			list = append(list, node.AppInfo{ID: wire.AppID(id), State: state})
		}
		url := serveAdmin(t, func(*http.Request) any { return map[string]any{"apps": list} })
		loaded, err := isLoaded(t.Context(), profile{Servers: []string{url}, App: "operator", MasterKey: "m"}, m)
		if got := fmt.Sprint(loaded, " ", err); !strings.Contains(got, want) {
			t.Errorf("with %s: %s, want %s", apps, got, want)
		}
	}
}

func TestNewClusterKeepsKeys(t *testing.T) {
	for _, c := range []struct{ key, master, want string }{
		{"k1", "m3", "k1 m4 m3 m2 m1"},
		{"", "new", "k1 new m4 m3 m2"},
		{"k2", "m4", "k2 m4 k1 m3 m2 m1"},
	} {
		app := cluster.App{Key: cluster.Secret("k1"), MasterKey: cluster.Secret("m4")}
		for _, secret := range []string{"m3", "m2", "m1"} {
			app.OlderKeys = append(app.OlderKeys, cluster.AppKey{Secret: cluster.Secret(secret), Master: true})
		}
		keepKeys(&env{stderr: io.Discard}, &app, profile{Key: c.key, MasterKey: c.master})
		var got []string
		for _, k := range app.Keys() {
			got = append(got, string(k.Secret))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("with %q and %q the keys are %v, want %s", c.key, c.master, got, c.want)
		}
	}
}
