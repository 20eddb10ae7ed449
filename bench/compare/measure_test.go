package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestSuiteMeasuresOneCleanCommit(t *testing.T) { synctest.Test(t, testOneCleanCommit) }

func testOneCleanCommit(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	sh := func(script string) string {
		t.Helper()
		text, err := output(exec.CommandContext(t.Context(), "sh", "-ec", script))
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	sh(`git init; git config user.name test; git config user.email test@example.org
		printf '#!/bin/sh\n[ $1 = --version ] && exec echo commit $(cat built || git rev-parse HEAD)\necho run >>runs; echo {}' >quorate
		chmod +x quorate; : >runs; printf 'runs\nbuilt\n' >.gitignore
		git add .; git commit -m first`)
	for _, c := range []struct {
		name, before, flags string
		code, runs          int
		after               string
	}{
		{"an incomplete suite writes nothing", "", "", 0, 1, "test ! -e docs"},
		{"it resumes", "", "-partial", 0, 1, "test $(grep -c $(git rev-parse --short HEAD) docs/performance.md) = 1"},
		{"its outputs are no change", "", "", 0, 1, ""},
		{"nor are they when committed", "rm -r data; git add docs; git commit -m figures", "", 0, 1, ""},
		{"a step can be repeated", "", "-again", 0, 2, ""},
		{"a new file is refused", "touch new.go", "", 1, 2, ""},
		{"a new commit is measured", "git add new.go; git commit -m second", "", 0, 3, "git diff --quiet"},
		{"old reports go", "cp docs/performance/failover.json docs/performance/lossy.json", "-partial", 0, 3, "test ! -e docs/performance/lossy.json"},
		{"an older binary is refused", "git rev-parse HEAD~ >built", "-again", 1, 3, "rm built"},
		{"a changed file is refused", "echo >new.go", "", 1, 3, ""},
	} {
		sh(c.before)
		var progress strings.Builder
		code := run(t.Context(), strings.Fields("performance -quorate quorate -only failover "+c.flags), io.Discard, &progress)
		if runs := len(strings.Fields(sh("cat runs"))); code != c.code || runs != c.runs {
			t.Fatalf("%s: exit code %d after %d runs, want %d after %d\n%s", c.name, code, runs, c.code, c.runs, &progress)
		}
		t.Log(c.name)
		sh(c.after)
	}
}

func TestMixedCommitsAreNotPublished(t *testing.T) {
	for _, other := range []string{"fedcba", ""} {
		b, to := exampleBook(t), t.TempDir()
		b.records["lossy"].Commit = other
		err := b.publish(suite(time.Second, 0), to, filepath.Join(to, "performance.md"))
		if written, _ := os.ReadDir(to); err == nil || len(written) > 0 {
			t.Errorf("commit %q: %v, and %d files", other, err, len(written))
		}
	}
}
