package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
	"github.com/google/go-cmp/cmp"
)

func TestDevEnvironment(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	others := []string{"HOME=/root", "QUORATE_APP=a", "QUORATE_ZONE=", "QUORATE_PORT=tcp://10.0.0.1:7400"}
	shared := []string{"QUORATE_CHAT_PAGE=true", "QUORATE_LOG_LEVEL=debug", "QUORATE_WEBHOOKS=a", "QUORATE_TRACING_ENDPOINT_FILE=s"}
	own := []string{"QUORATE_DIR=d", "QUORATE_LISTEN_CLIENT=:1", "QUORATE_PROXY_LISTEN=:2", "QUORATE_JOIN_FILE=j", "QUORATE_TLS_CA=c", "QUORATE_NODE=n9"}
	got, err := newDevEnvironment(slices.Concat(others, own, shared, []string{"QUORATE_WEB=pages"}), false)
	if diff := cmp.Diff(slices.Concat(others, shared, []string{"QUORATE_WEB=" + filepath.Join(dir, "pages")}), got.entries); err != nil || diff != "" {
		t.Error(err, diff)
	}
	if len(got.used) != len(shared)+1 || strings.Join(got.ignored, " ") != "QUORATE_DIR QUORATE_LISTEN_CLIENT QUORATE_PROXY_LISTEN QUORATE_JOIN_FILE QUORATE_TLS_CA QUORATE_NODE" {
		t.Errorf("dev says that it uses %v, and ignores %v", got.used, got.ignored)
	}
	if got, err = newDevEnvironment([]string{"QUORATE_WEB=pages"}, true); err != nil || got.entries != nil {
		t.Errorf("the variable overrides --web: %v, %v", got.entries, err)
	}
}

func TestDevIgnoresBucketAndBackups(t *testing.T) {
	production := []string{
		"QUORATE_FILES_S3=https://s3.example.org", "QUORATE_FILES_BUCKET=b", "QUORATE_FILES_SECRET_KEY_FILE=s",
		"QUORATE_BACKUP_TO=/backups", "QUORATE_BACKUP_KEEP=1", "QUORATE_BACKUP_PASSPHRASE_FILE=p",
	}
	if got, err := newDevEnvironment(production, false); err != nil || got.entries != nil || len(got.ignored) != len(production) {
		t.Errorf("the nodes get %v, and dev warns of %v: %v", got.entries, got.ignored, err)
	}
}

// TestServeVariablesAreComplete: a flag that dev does not know would reach all its nodes unchecked.
func TestServeVariablesAreComplete(t *testing.T) {
	parser, err := kong.New(new(serveCmd), kong.NoDefaultHelp())
	if err != nil {
		t.Fatal(err)
	}
	for _, flag := range parser.Model.Flags {
		if !slices.Contains(serveVariables(), variableOf(flag.Name)) {
			t.Errorf("serveVariables lacks the flag %s", flag.Name)
		}
	}
}
