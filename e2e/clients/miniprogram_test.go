//go:build e2e

package clients

import (
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

var (
	_ = register(miniProgram("wx", "Mini programs"))
	_ = register(miniProgram("uni", ""))
)

// miniProgram is the TypeScript client's entry point for mini programs, on a fake of one of their APIs.
func miniProgram(api, title string) language {
	var built sync.Once
	var args []string
	return language{
		name: "miniprogram-" + api, title: title,
		missing: func() error { return needFile(esbuild) },
		command: func(t *testing.T, ca string) *exec.Cmd {
			built.Do(func() {
				dir := t.TempDir()
				if out, err := exec.Command("node", "../../web/scripts/miniprogram.js", dir).CombinedOutput(); err != nil {
					t.Errorf("bundle the entry point: %v\n%s", err, out)
				}
				args = []string{
					bundle(t, "drivers/mini-program.ts", forNode...), api,
					bundle(t, "drivers/actor.ts", "--external:@quorate/client"), filepath.Join(dir, "cjs/index.js"), t.TempDir(),
				}
			})
			return nodeCommand(ca, args...)
		},
	}
}
