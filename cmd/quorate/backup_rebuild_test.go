package main

import (
	"io"
	"strings"
	"testing"

	"github.com/quorate/quorate/cluster"
)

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
