//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/transport"
)

// TestEdges has one edge from "dev", and one that joins with a token.
func TestEdges(t *testing.T) {
	t.Parallel()
	c := Start(t, 27200, "--nodes", "1", "--edges", "1")
	token, port := strings.TrimSpace(c.Run(nil, "cluster", "token", "--role", "edge")), room(t, 27250)
	e2 := Process{Name: "e2", Dir: filepath.Join(t.TempDir(), "edge"), HTTP: fmt.Sprint("http://127.0.0.1:", port)}
	c.Nodes, c.logDir = append(c.Nodes, e2), filepath.Dir(c.profile)
	c.serve(2, "--join", token, "--dir", e2.Dir, "--port", fmt.Sprint(port))
	t.Cleanup(c.Stop)
	c.await("both edges are up", func() bool {
		list := c.Run(nil, "node", "list", "--json")
		return strings.Count(list, `"role":"edge"`) == 2 && strings.Count(list, `"state":"up"`) == 3
	})
	const text = "words that no edge may keep"
	conv := create(t, c, []string{c.QUIC(1)})
	c.Run([]string{fmt.Sprint("quic://127.0.0.1:", port)}, "message", "send", "--as", "tom", conv, text)
	if got := c.Run([]string{c.HTTP(1)}, "message", "list", "--as", "tom", conv); !strings.Contains(got, text) {
		t.Errorf("the other edge lists %q", got)
	}
	c.Run(nil, "node", "remove", "e2")
	c.awaitEnd(2)

	authority := must[*transport.KeyPair](t)(transport.LoadKeyPair(filepath.Join(c.Nodes[0].Dir, "..", "ca.pem")))
	secrets := []string{text, c.App.Key, c.App.MasterKey, string(must[[]byte](t)(authority.KeyPEM()))}
	for _, edge := range c.Nodes[1:] {
		err := filepath.WalkDir(edge.Dir, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			content, err := os.ReadFile(path)
			if i := slices.IndexFunc(secrets, func(s string) bool { return bytes.Contains(content, []byte(s)) }); i >= 0 {
				t.Errorf("%s has secret %d", path, i)
			}
			return err
		})
		if err != nil {
			t.Error(err)
		}
	}
}
