//go:build e2e

package containers_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	version "github.com/quorate/quorate/internal/release"
)

// publishSetup makes small files in the shape of "make dist". It replaces the programs that would publish them by
// functions that print their arguments and what they are given. The rest of helm is real.
const publishSetup = `set -e
for arch in amd64 arm64; do
	name=quorate_${VERSION}_linux_$arch
	mkdir "$DIST/$name"
	(cd "$DIST" && touch "$name"/{quorate,LICENSE,THIRD-PARTY} "$name.cdx.json" && tar -czf "$name.tar.gz" "$name" && rm -r "$name")
done
(cd "$DIST" && sha256sum quorate* >SHA256SUMS)
cosign() { echo cosign "$@"; }
docker() {
	case $2/$3 in
	imagetools/inspect) echo '{"digest": "sha256:1"}' ;;
	build/*) echo docker "$@" && find "${6#build=}" -type f ;;
	esac
}
helm() { if [[ $1 == push ]]; then command helm show values "$2" && echo Digest: sha256:2; else command helm "$@"; fi; }
gh() {
	case $2 in
	list) echo "${RELEASES:?GitHub is down}" ;;
	create) echo gh "$@" && cat "${@: -1}" ;;
	*) echo gh "$@" ;;
	esac
}
export -f cosign docker helm gh
../../deploy/publish.sh publish "v$VERSION" registry.test/quorate 2>&1 | cat
exit "${PIPESTATUS[0]}"`

func TestPublish(t *testing.T) {
	for _, program := range []string{"helm", "jq"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("this needs " + program)
		}
	}
	tag := "v" + version.Version
	for _, c := range []struct {
		releases  string
		publishes bool
		has, lack []string
	}{
		{`[{"tagName":"v0.0.1","isDraft":false}]`, true, []string{
			"usr/local/bin/quorate", "doc/quorate/THIRD-PARTY", "cosign sign --yes --recursive registry.test/quorate@sha256:1", "repository: registry.test/quorate",
			"chart/quorate@sha256:2", "gh release create", "opens with every later version", "linux_arm64.cdx.json", filepath.Join("files", "quorate-"+version.Version+".tgz"),
		}, nil},
		{`[{"tagName":"` + tag + `","isDraft":true}]`, true, []string{"--draft=false"}, []string{"gh release create"}},
		{`[{"tagName":"` + tag + `","isDraft":false}]`, false, []string{"is never replaced"}, []string{"docker"}},
		{"", false, []string{"GitHub is down"}, []string{"docker"}},
	} {
		cmd := exec.Command("bash", "-c", publishSetup)
		cmd.Env = append(os.Environ(), "DIST="+t.TempDir(), "VERSION="+version.Version, "RELEASES="+c.releases)
		out, err := cmd.CombinedOutput()
		if (err == nil) != c.publishes {
			t.Errorf("with the releases %s: %v\n%s", c.releases, err, out)
		}
		wantText(t, c.releases, string(out), c.has, c.lack)
	}
}

func wantText(t *testing.T, name, got string, has, lack []string) {
	t.Helper()
	for _, text := range has {
		if !strings.Contains(got, text) {
			t.Errorf("%s: no %s in:\n%s", name, text, got)
		}
	}
	for _, text := range lack {
		if strings.Contains(got, text) {
			t.Errorf("%s: %s in:\n%s", name, text, got)
		}
	}
}
