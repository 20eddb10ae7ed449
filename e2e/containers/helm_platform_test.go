//go:build e2e

package containers_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
)

// render returns what "helm template" prints, also if it fails.
func render(t *testing.T, dir string, args ...string) string {
	t.Helper()
	needHelm(t)
	out, _ := exec.Command("helm", append([]string{"template", "quorate", dir, "--kube-version", "1.30.0", "--set", "image.repository=quorate"}, args...)...).CombinedOutput()
	return string(out)
}

func TestHelmPlatformValues(t *testing.T) {
	const platform, storage, edge = "-f testdata/platform.yaml ", "-s templates/storage.yaml ", "-s templates/edge.yaml "
	for _, c := range []struct {
		args      string
		has, lack []string
	}{
		{storage, []string{`"runAsUser":10001`, `"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"ScheduleAnyway"`, "automountServiceAccountToken: false"}, []string{"serviceAccountName", "PASSPHRASE"}},
		{storage + "--set backup.passphraseSecret=p", []string{"QUORATE_PASSPHRASE_FILE"}, []string{"QUORATE_BACKUP_"}},
		{storage + "--set backup.passphraseSecret=p,storage.env.QUORATE_BACKUP_TO=s3://b/c", []string{"QUORATE_BACKUP_PASSPHRASE_FILE, value: /etc/quorate/backup/passphrase"}, nil},
		{storage + "--set fixedUserIDs=false", []string{`"runAsNonRoot":true`}, []string{"10001"}},
		{storage + "--set storage.onePerMachine=false", nil, []string{"kubernetes.io/hostname"}},
		{storage + platform, []string{
			`"runAsUser":1000680000`, "DoNotSchedule", `"topologyKey":"rack"`, `"app":"database"`, `"app.kubernetes.io/component":"storage"`, `"key":"disk"`, "tier: data", "team: chat",
			`priorityClassName: "important"`, `serviceAccountName: "quorate-storage"`, "AWS_SECRET_ACCESS_KEY", `"claimName":"archive"`, `"mountPath":"/archive"`, `secretName: "backup-passphrase"`, "QUORATE_KUBERNETES_NODE",
		}, nil},
		{edge + platform, []string{"tier: front", `serviceAccountName: "existing"`, "MACHINE", `"mountPath":"/roots"`, "automountServiceAccountToken: false"}, []string{"backup-passphrase", "maxSkew", "AWS_"}},
		{storage + "--set storage.webIdentity.role=arn:a,storage.webIdentity.stsEndpoint=https://sts.test,storage.webIdentity.audience=store", []string{
			`serviceAccountName: "quorate-storage"`, `value: "arn:a"`, `value: "https://sts.test"`, `audience: "store"`, `value: "/etc/quorate/web-identity/token"`, "mountPath: /etc/quorate/web-identity,",
		}, []string{"QUORATE_S3_WEB_IDENTITY"}},
		{edge + "--set storage.webIdentity.role=arn:a", nil, []string{"AWS_", "web-identity"}},
		{edge + "--set edge.webIdentity.role=arn:b", []string{`serviceAccountName: "quorate-edge"`, `value: "arn:b"`, `audience: "sts.amazonaws.com"`, "mountPath: /etc/quorate/web-identity,"}, []string{"_STS"}},
		{`--set storage.podLabels.app\.kubernetes\.io/component=edge`, []string{"the chart sets the label app.kubernetes.io/component"}, nil},
		{"--set edge.serviceAccount.name=a,edge.serviceAccount.annotations.b=c", []string{"are for an account that the chart creates"}, nil},
		{"--set storage.zoneSpread=always", []string{"zoneSpread"}, []string{"kind:"}},
	} {
		wantText(t, c.args, render(t, chart, strings.Fields(c.args)...), c.has, c.lack)
	}
}

// With "helm upgrade --reuse-values", the defaults are those of the installed chart, which lack the newer values.
func TestHelmDefaultsOfAnOlderChart(t *testing.T) {
	dir := t.TempDir()
	old, err := os.ReadFile("testdata/values-0.5.0.yaml")
	if err == nil {
		err = os.CopyFS(dir, os.DirFS(chart))
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "values.yaml"), old, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	if got, want := render(t, dir, "--set", "existingSecret=s"), render(t, chart, "--set", "existingSecret=s"); got != want {
		t.Errorf("with the old defaults it renders:\n%s\nand with today's:\n%s", got, want)
	}
}

// TestHelmZonesAndRemount adds a fourth pod, in the zone of the first. Then a volume is mounted as with an fsGroup.
func TestHelmZonesAndRemount(t *testing.T) {
	withChart(t, func(r *installed) {
		r.upgrade("storage.replicas=4")
		r.pods = append(r.pods, r.storage(3))
		r.verify()
		if list := r.pods[0].exec("node", "list"); len(regexp.MustCompile(`storage-[03] .* zone-0 `).FindAllString(list, -1)) != 2 {
			r.t.Errorf("the nodes are:\n%s", list)
		}
		for shard := range strings.Lines(r.pods[0].exec("shard", "list", "--json")) {
			if !strings.Contains(shard, r.pods[1].name) || !strings.Contains(shard, r.pods[2].name) {
				r.t.Errorf("a shard is not in all three zones: %s", shard)
			}
		}

		r.pods[1].stop(syscall.SIGTERM)
		r.check(filepath.Walk(r.pods[1].volume(), func(path string, info fs.FileInfo, err error) error {
			if err != nil {
				return err
			}
			if info.IsDir() {
				return os.Chmod(path, info.Mode()|0o770|fs.ModeSetgid)
			}
			return os.Chmod(path, info.Mode()|0o660)
		}))
		r.pods[1] = r.storage(1)
		r.pods[1].awaitLog("ca.pem had mode 0660")
		r.verify()
	})
}
