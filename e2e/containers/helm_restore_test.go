//go:build e2e

package containers_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// TestHelmRestore rehearses the guide: the cluster is lost with its Secret, and a new one is founded from its backup.
func TestHelmRestore(t *testing.T) {
	withChart(t, func(r *installed) {
		backups, passphrase := filepath.Join(r.dir, "backups"), filepath.Join(r.dir, "passphrase")
		r.check(os.WriteFile(passphrase, []byte("correct horse battery staple\n"), 0o400))
		r.pods[0].exec("operator", "key", "create", "ann")
		r.pods[0].exec("backup", "schedule", backups, "--every", "6h", "--keep", "28", "--passphrase-file", passphrase)
		r.await("a scheduled backup", func() error {
			list, err := output(r.pods[0].command("backup", "list", backups, "--json", "--passphrase-file", passphrase))
			if err == nil && list == "" {
				err = errors.New("there is none")
			}
			return err
		})
		for _, c := range append(r.pods, r.front) {
			c.destroy()
		}

		clear(r.objects)
		r.upgrade("env.QUORATE_PASSPHRASE_FILE=" + passphrase) // backup.passphraseSecret sets it to a path in the pod
		r.front, r.pods[2], r.pods[1], r.pods[0] = r.edge("b"), r.storage(2), r.storage(1), r.storage(0)
		r.awaitCluster(append(r.pods, r.front)...)
		said, err := r.pods[0].command("backup", "restore", backups, "--new-cluster").CombinedOutput()
		r.t.Logf("%s", said)
		r.check(err)

		r.pods[1].stop(syscall.SIGTERM)
		r.pods[1] = r.storage(1)
		r.verify()
		for command, want := range map[string]string{
			"operator key list":      "ann",
			"audit --limit 0":        "name=ann",
			"backup schedule --json": `"passphrase_file":"` + passphrase,
		} {
			if got := r.pods[1].exec(strings.Fields(command)...); !strings.Contains(got, want) {
				r.t.Errorf("%s lacks %s:\n%s", command, want, got)
			}
		}
		if _, err := output(r.pods[0].command("backup", "restore", backups, "--new-cluster")); err == nil || !strings.Contains(err.Error(), "nothing is overwritten") {
			r.t.Errorf("a second restore: %v", err)
		}
	})
}
