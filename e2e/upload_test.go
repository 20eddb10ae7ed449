//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// then is a reader of nothing, which does something when it is its turn.
type then func()

func (f then) Read([]byte) (int, error) {
	f()
	return 0, io.EOF
}

// TestUploadsWhileNodesDie: each node in turn is killed in the middle of an upload. Whoever sends the file again until
// that is acknowledged finds it at every node, once, and each disk has it once.
func TestUploadsWhileNodesDie(t *testing.T) {
	slow(t)
	t.Parallel()
	c := Start(t)
	want := map[string][]byte{}
	for i := range c.Nodes {
		var file struct {
			URL    string `json:"url"`
			Upload string `json:"upload_url"`
		}
		c.rest(t, http.MethodPost, c.HTTP(0)+"/1.1/fileTokens", strings.NewReader(`{"name":"song.mp3"}`), &file)
		half := bytes.Repeat(fmt.Appendf(nil, "la %d ", i), 500_000)
		to, err := url.Parse(file.Upload)
		if err != nil {
			t.Fatal(err)
		}
		body := io.MultiReader(bytes.NewReader(half), then(func() { c.Kill(i) }), bytes.NewReader(half))
		tries := 1
		for err = c.send(t, file.Upload, body); err != nil; tries++ {
			t.Logf("try %d while %s is dead: %v", tries, c.Nodes[i].Name, err)
			if tries == 60 {
				t.Fatalf("the file is not taken while %s is dead: %v", c.Nodes[i].Name, err)
			}
			time.Sleep(500 * time.Millisecond) // of real processes
			err = c.send(t, c.HTTP((i+1)%3)+to.RequestURI(), io.MultiReader(bytes.NewReader(half), bytes.NewReader(half)))
		}
		if i > 0 && tries > 1 {
			t.Errorf("the file was sent %d times, though the node that takes it lives", tries)
		}
		c.Restart(i)
		c.awaitHealth(t) // one at a time
		at, err := url.Parse(file.URL)
		if err != nil {
			t.Fatal(err)
		}
		want[at.Path] = append(half, half...)
	}
	c.awaitFiles(t, len(want))
	for path, text := range want {
		for i := range c.Nodes {
			if got := c.rest(t, http.MethodGet, c.HTTP(i)+path, nil, nil); !bytes.Equal(got, text) {
				t.Errorf("%s at %s has %d bytes, want %d", path, c.Nodes[i].Name, len(got), len(text))
			}
		}
	}
	var found struct{ Count int }
	c.rest(t, http.MethodGet, c.HTTP(0)+"/1.1/classes/_File?count=1&limit=0", nil, &found)
	if found.Count != len(want) {
		t.Errorf("there are %d objects, want %d", found.Count, len(want))
	}
}

// send sends a file, as a client does that has nothing but a URL for it.
func (c *Cluster) send(t *testing.T, to string, body io.Reader) error {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPut, to, body)
	if err != nil {
		t.Fatal(err)
	}
	a, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(a.Body)
	_ = a.Body.Close()
	if err == nil && a.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", a.Status, text)
	}
	return err
}

// rest asks a node with the master key, until it answers.
func (c *Cluster) rest(t *testing.T, method, where string, body io.ReadSeeker, into any) []byte {
	t.Helper()
	for tries := 0; ; tries++ {
		var content io.Reader = http.NoBody
		if body != nil {
			_, _ = body.Seek(0, io.SeekStart) // of a text
			content = io.NopCloser(body)
		}
		r, err := http.NewRequestWithContext(t.Context(), method, where, content)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("X-LC-Id", c.App.ID)
		r.Header.Set("X-LC-Key", c.App.MasterKey+",master")
		r.Header.Set("Content-Type", "application/json")
		a, err := http.DefaultClient.Do(r)
		status, text := "", []byte(nil)
		if err == nil {
			status = a.Status
			text, err = io.ReadAll(a.Body)
			_ = a.Body.Close()
		}
		if err == nil && a.StatusCode < 300 {
			if into != nil {
				err = json.Unmarshal(text, into)
			}
			if err != nil {
				t.Fatalf("%s: %v", where, err)
			}
			return text
		}
		if tries == 60 {
			t.Fatalf("%s %s: %s %s, %v", method, where, status, text, err)
		}
		time.Sleep(500 * time.Millisecond) // of real processes
	}
}

// awaitFiles waits until each disk has so many files, and no part of one.
func (c *Cluster) awaitFiles(t *testing.T, want int) {
	t.Helper()
	for tries := 0; ; tries++ {
		var wrong []string
		for _, n := range c.Nodes {
			whole, _ := filepath.Glob(filepath.Join(n.Dir, "data", "files", "??", "*")) // the pattern is right
			parts, err := os.ReadDir(filepath.Join(n.Dir, "data", "files", "arriving"))
			if len(whole) != want || len(parts) > 0 || err != nil {
				wrong = append(wrong, fmt.Sprintf("%s has %d files and %d parts, %v", n.Name, len(whole), len(parts), err))
			}
		}
		if len(wrong) == 0 {
			return
		}
		if tries == 120 {
			t.Fatalf("want %d files on each disk: %s", want, strings.Join(wrong, "; "))
		}
		time.Sleep(500 * time.Millisecond) // of real processes
	}
}
