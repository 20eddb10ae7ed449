//go:build e2e

package clients

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

const esbuild = "../../web/node_modules/.bin/esbuild"

var _ = register(language{
	name: "typescript", title: "TypeScript", phone: true, optionalLock: true,
	missing: func() error { return needFile(esbuild) },
	command: func(t *testing.T, ca string) *exec.Cmd {
		return nodeCommand(ca, bundle(t, "drivers/node.ts", forNode...))
	},
})

// forNode are the flags of a bundle for Node.js with the client's source.
var forNode = []string{
	"--platform=node", "--target=node20", "--alias:@quorate/client=../../web/client/src/index.ts",
	"--alias:@quorate/client/key-value=../../web/client/src/key-value-store.ts",
}

// bundle builds a program of web/test, and returns its path.
func bundle(t *testing.T, entry string, flags ...string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "bundle.cjs")
	flags = append(slices.Clip(flags), "../../web/test/"+entry, "--bundle", "--format=cjs", "--outfile="+path)
	if out, err := exec.Command(esbuild, flags...).CombinedOutput(); err != nil {
		t.Errorf("bundle %s: %v\n%s", entry, err, out)
	}
	return path
}

func nodeCommand(ca string, args ...string) *exec.Cmd {
	cmd := exec.Command("node", args...)
	cmd.Env = append(os.Environ(), "NODE_EXTRA_CA_CERTS="+ca)
	return cmd
}
