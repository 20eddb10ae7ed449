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
	var builds sync.Map // by test, whose temporary directories hold the bundles
	return language{
		name: "miniprogram-" + api, title: title, phone: api == "wx",
		lacks:   []string{"lock"}, // a mini program has one process
		missing: func() error { return needFile(esbuild) },
		command: func(t *testing.T, ca string) *exec.Cmd {
			build, _ := builds.LoadOrStore(t, sync.OnceValue(func() []string { return bundleMiniProgram(t, api) }))
			return nodeCommand(ca, build.(func() []string)()...)
		},
	}
}

// bundleMiniProgram builds the driver, and returns the arguments with which Node.js runs it.
func bundleMiniProgram(t *testing.T, api string) []string {
	dir := t.TempDir()
	if out, err := exec.Command("node", "../../web/scripts/miniprogram.js", dir).CombinedOutput(); err != nil {
		t.Errorf("bundle the entry point: %v\n%s", err, out)
	}
	return []string{
		bundle(t, "drivers/mini-program.ts", forNode...), api,
		bundle(t, "drivers/actor.ts", "--external:@quorate/client"), filepath.Join(dir, "cjs/index.js"), t.TempDir(),
	}
}
