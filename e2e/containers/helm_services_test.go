//go:build e2e

package containers_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// renderOver renders a copy of the chart whose lookup of the edges' Service returns live.
func renderOver(t *testing.T, live, values string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(chart)); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "templates", "_edge-ports.tpl")
	text, err := os.ReadFile(path)
	if err == nil {
		err = os.WriteFile(path, regexp.MustCompile(`lookup [^}]+`).ReplaceAll(text, fmt.Appendf(nil, "fromJson %q", live)), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	return render(t, dir, "--set", "url=https://chat.test,"+values)
}

func TestHelmUpgradeLosesNoPort(t *testing.T) {
	const (
		tcp  = `{"name":"client","port":7400,"protocol":"TCP","targetPort":7400}`
		udp  = `{"name":"quic","port":7400,"protocol":"UDP","targetPort":7400}`
		both = tcp + "," + udp
		tls  = "edge.tlsSecret=tls"
	)
	service := func(operation, ports string) string {
		return fmt.Sprintf(`{"metadata":{"managedFields":[{"manager":"helm","operation":%q}]},"spec":{"ports":[%s]}}`, operation, ports)
	}
	for name, c := range map[string]struct{ live, values, want string }{
		"install":           {"{}", tls, "ports: [" + both + "]"},
		"without TLS":       {service("Update", tcp), "", "ports: [" + tcp + "]"},
		"TLS is added":      {service("Update", tcp), tls, `--type=merge -p '{"spec":{"ports":[` + both + `]}}'`},
		"after that patch":  {service("Update", both), tls, "ports: [" + both + "]"},
		"another number":    {service("Update", both), tls + ",service.port=443", "--type=merge"},
		"TLS is removed":    {service("Update", both), "", "ports: [" + both + "]"},
		"server-side apply": {service("Apply", tcp), tls, "ports: [" + both + "]"},
	} {
		if got := renderOver(t, c.live, c.values); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %s in:\n%s", name, c.want, got)
		}
	}
}

func TestHelmAdminServiceHasOnlyReadyPods(t *testing.T) {
	_, service, _ := strings.Cut(renderOver(t, "{}", ""), "name: quorate-admin\n")
	service, _, _ = strings.Cut(service, "---")
	if !strings.Contains(service, "component: storage") || strings.Contains(service, "publishNotReadyAddresses") {
		t.Errorf("the Service is %q", service)
	}
}
