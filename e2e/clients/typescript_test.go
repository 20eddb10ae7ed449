//go:build e2e

package clients

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

const esbuild = "../../web/node_modules/.bin/esbuild"

var _ = register(language{
	name: "typescript", title: "TypeScript",
	missing: func() error { return needFile(esbuild) },
	command: func(t *testing.T, ca string) *exec.Cmd {
		return nodeCommand(ca, bundle(t, "drivers/node.ts", "--platform=node", "--target=node20"))
	},
})

// bundle builds a program of web/test with the client's source, and returns its path.
func bundle(t *testing.T, entry string, flags ...string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "bundle.cjs")
	flags = append(flags, "../../web/test/"+entry, "--bundle", "--format=cjs", "--outfile="+path,
		"--alias:@quorate/client=../../web/client/src/index.ts",
		"--alias:@quorate/client/key-value=../../web/client/src/key-value-store.ts")
	if out, err := exec.Command(esbuild, flags...).CombinedOutput(); err != nil {
		t.Fatalf("bundle %s: %v\n%s", entry, err, out)
	}
	return path
}

func nodeCommand(ca string, args ...string) *exec.Cmd {
	cmd := exec.Command("node", args...)
	cmd.Env = append(os.Environ(), "NODE_EXTRA_CA_CERTS="+ca)
	return cmd
}
