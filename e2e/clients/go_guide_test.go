//go:build e2e

package clients

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/e2e"
)

// TestGoGuide runs the guide's program in a new module outside the checkout.
func TestGoGuide(t *testing.T) {
	blocks, project := guideBlocks(t, "client-go.md"), t.TempDir()
	checkout, err := filepath.Abs("../..")
	must(t, err)
	must(t, os.WriteFile(filepath.Join(project, "main.go"), []byte(blocks["go"][0]), 0o600))
	sums, err := os.ReadFile(filepath.Join(checkout, "go.sum"))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(project, "go.sum"), sums, 0o600))

	// "go mod tidy" would download the dependencies' test dependencies. -mod=mod adds only what the build needs.
	cluster := e2e.StartIn(t, binary, t.TempDir(), "--nodes", "1")
	script := strings.NewReplacer("/path/to/your/clone", fmt.Sprintf("%q", checkout), "go mod tidy\n", "", "go run", "go run -mod=mod",
		"APP=…", "APP="+cluster.App.ID, "KEY=…", "KEY="+cluster.App.Key).Replace(blocks["sh"][0])
	run := exec.CommandContext(t.Context(), "sh", "-ec", script)
	run.Dir, run.Env = project, append(os.Environ(), "QUORATE_SERVER="+cluster.HTTP(0))
	if out, err := run.CombinedOutput(); err != nil || !strings.HasSuffix(string(out), blocks["text"][0]) {
		t.Fatalf("got %v and:\n%s\nwant:\n%s", err, out, blocks["text"][0])
	}
}
