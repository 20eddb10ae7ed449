package main

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/node"
)

func TestCloseKeyFiles(t *testing.T) {
	dir := t.TempDir()
	cfg := node.Config{Dir: dir, TLS: node.TLS{
		Authority: filepath.Join(dir, "ca.pem"), Node: filepath.Join(dir, "node.pem"), Client: filepath.Join(t.TempDir(), "mounted.pem"),
	}}
	modes := map[string][2]fs.FileMode{cfg.TLS.Authority: {0o660, 0o600}, cfg.TLS.Node: {0o664, 0o664}, cfg.TLS.Client: {0o440, 0o440}}
	for path, mode := range modes {
		if err := errors.Join(os.WriteFile(path, []byte(path), 0o600), os.Chmod(path, mode[0])); err != nil {
			t.Fatal(err)
		}
	}
	if err := closeKeyFiles(&env{stderr: io.Discard}, &cfg); err != nil {
		t.Fatal(err)
	}
	for path, mode := range modes {
		info, statErr := os.Stat(path)
		text, err := os.ReadFile(path)
		if err := errors.Join(statErr, err); err != nil {
			t.Fatal(err)
		}
		if info.Mode().Perm() != mode[1] || string(text) != path {
			t.Errorf("%s has mode %04o and %q, want %04o", path, info.Mode().Perm(), text, mode[1])
		}
	}
}

// TestZoneOutlastsAFailedLookup starts a node that joined without a zone.
func TestZoneOutlastsAFailedLookup(t *testing.T) {
	dir, down := t.TempDir(), errors.New("the API is down")
	start := func(found string, lookupErr error) (string, error) {
		var c serveCmd
		c.Dir = dir
		err := c.useZone(&env{stderr: io.Discard}, found, lookupErr)
		return c.Zone, err
	}
	if _, err := start("", down); !errors.Is(err, down) {
		t.Errorf("a new node: %v", err)
	}
	if err := os.WriteFile(filepath.Join(dir, nodeConfig), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, zone := range []string{"east", "west"} {
		found, foundErr := start(zone, nil)
		kept, keptErr := start("", down)
		if err := errors.Join(foundErr, keptErr); found != zone || kept != zone || err != nil {
			t.Errorf("in %s it has zone %q, and then %q: %v", zone, found, kept, err)
		}
	}
}
