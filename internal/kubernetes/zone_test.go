package kubernetes_test

import (
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/kubernetes"
)

// TestNodeZone has the responses that are hard to get from a real API server, which "make kubernetes" uses.
func TestNodeZone(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		body, ok := map[string]string{
			"/api/v1/nodes/zoned": `{"metadata":{"labels":{"topology.kubernetes.io/zone":"west-1a"}}}`,
			"/api/v1/nodes/bare":  `{"metadata":{}}`,
			"/api/v1/nodes/cut":   `{"metadata":`,
		}[r.URL.Path]
		if !ok || r.Header.Get("Authorization") != "Bearer secret" {
			rw.WriteHeader(http.StatusForbidden)
			body = `{"kind":"Status","status":"Failure","message":"cannot get resource"}`
		}
		fmt.Fprint(rw, body)
	}))
	defer server.Close()
	host, port, _ := net.SplitHostPort(server.Listener.Addr().String())
	t.Setenv("KUBERNETES_SERVICE_HOST", host)
	t.Setenv("KUBERNETES_SERVICE_PORT", port)
	credentials := func(ca []byte) string {
		dir := t.TempDir()
		for name, content := range map[string][]byte{"token": []byte("secret\n"), "ca.crt": ca} {
			if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	good := credentials(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	for _, c := range []struct{ dir, node, want string }{
		{good, "zoned", "west-1a <nil>"},
		{good, "bare", "it has no label"},
		{good, "cut", "decode the response"},
		{good, "other", "403 Forbidden: cannot get resource"},
		{credentials(nil), "zoned", "unknown authority"},
		{t.TempDir(), "zoned", "read the service account's credentials"},
	} {
		zone, err := kubernetes.NodeZone(t.Context(), c.dir, c.node)
		if got := fmt.Sprint(zone, " ", err); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.node, got, c.want)
		}
	}
}
