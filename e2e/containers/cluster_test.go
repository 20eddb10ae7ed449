//go:build e2e

package containers_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

// get requests a port and path of the container.
func (c *container) get(target string) (string, error) {
	response, err := new(http.Transport).RoundTrip(c.request(target))
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s of %s: %s", target, c.name, body)
	}
	return string(body), err
}

func (c *container) request(target string) *http.Request {
	r, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, "http://"+c.ip+":"+target, nil)
	c.check(err)
	r.Close = true
	return r
}

// awaitCluster waits until exactly these containers are a healthy cluster, and pass their probes. The
// first is a storage node.
func (s *sandbox) awaitCluster(all ...*container) {
	s.t.Helper()
	s.await("a healthy cluster", func() error {
		for _, c := range all {
			for _, probe := range c.probes {
				if _, err := c.get(probe); err != nil {
					return err
				}
			}
		}
		list, err := output(all[0].command("node", "list"))
		if err != nil {
			return err
		}
		missing := func(c *container) bool { return !regexp.MustCompile(`\n` + c.name + `\S* +up `).MatchString(list) }
		if strings.Count(list, "\n") != len(all)+1 || slices.ContainsFunc(all, missing) {
			return fmt.Errorf("the nodes are\n%s", list)
		}
		_, err = output(all[0].command("cluster", "status"))
		return err
	})
}

// chat is a conversation in a new app.
type chat struct {
	ID, Key      string // of the app
	conversation string
	sent         []string
}

func newChat(storage, edge *container) *chat {
	c := new(chat)
	storage.check(json.Unmarshal([]byte(storage.exec("app", "create", "chat", "--setting=rate.exempt=tom", "--json")), c))
	c.conversation, _, _ = strings.Cut(c.run(edge, "conversation", "create", "--members", "jerry"), "\n")
	return c
}

func (c *chat) run(at *container, args ...string) string {
	out, err := output(c.command(at, args...))
	at.check(err)
	return out
}

func (c *chat) command(at *container, args ...string) *exec.Cmd {
	return at.command(append(args, "--as", "tom", "--server", "http://"+at.ip+":7400", "--app", c.ID, "--key", c.Key)...)
}

// talk sends a message through one node, and expects it and all earlier ones at another.
func (c *chat) talk(from, to *container) {
	to.t.Helper()
	c.sent = append(c.sent, fmt.Sprint("message-", len(c.sent)))
	c.run(from, "message", "send", c.conversation, c.sent[len(c.sent)-1])
	if got := regexp.MustCompile(`message-\d+`).FindAllString(c.run(to, "message", "list", c.conversation), -1); !slices.Equal(got, c.sent) {
		to.t.Fatalf("%s has %v, want %v", to.name, got, c.sent)
	}
}
