//go:build e2e

package clients

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/e2e"
)

// dartDriver is compiled ahead of time, like a Flutter app's release build.
const dartDriver = "../../bin/dart-driver"

var _ = register(language{
	name: "dart", title: "Dart", phone: true,
	missing: func() error { return needFile(dartDriver) },
	command: func(*testing.T, string) *exec.Cmd { return exec.Command(dartDriver) },
})

// TestDartGuide runs the guide's program in a new project, which gets the package from a git URL.
// The program must end by itself, so nothing may keep its isolate alive after the clients are closed.
func TestDartGuide(t *testing.T) {
	if !available(t, "dart") {
		return
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cluster := e2e.StartIn(t, binary, t.TempDir(), "--nodes", "1")
	env := append(os.Environ(), "PUB_CACHE="+t.TempDir(),
		"QUORATE_SERVER="+cluster.HTTP(0), "QUORATE_APP="+cluster.App.ID, "QUORATE_KEY="+cluster.App.Key)
	run := func(dir, name string, args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(ctx, name, args...)
		cmd.Dir, cmd.Env, cmd.WaitDelay = dir, env, time.Second
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, out)
		}
		return string(out)
	}

	repository := t.TempDir()
	must(t, os.CopyFS(filepath.Join(repository, "client/dart"), os.DirFS("../../client/dart")))
	run(repository, "git", "init")
	run(repository, "git", "add", ".")
	run(repository, "git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", "commit", "-m", "test")

	blocks, project := guideBlocks(t, "client-dart.md"), t.TempDir()
	pubspec := strings.Replace(blocks["yaml"][0], "https://github.com/quorate/quorate", "file://"+repository, 1)
	if pubspec == blocks["yaml"][0] {
		t.Fatal("the guide's pubspec.yaml does not name the repository")
	}
	must(t, os.Mkdir(filepath.Join(project, "bin"), 0o700))
	must(t, os.WriteFile(filepath.Join(project, "pubspec.yaml"), []byte(pubspec), 0o600))
	must(t, os.WriteFile(filepath.Join(project, "bin/hello.dart"), []byte(blocks["dart"][0]), 0o600))
	if out := run(project, "dart", "--suppress-analytics", "run"); !strings.HasSuffix(out, blocks["text"][0]) {
		t.Fatalf("got:\n%s\nwant:\n%s", out, blocks["text"][0])
	}
}
