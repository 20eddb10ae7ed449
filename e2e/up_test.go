//go:build e2e

package e2e

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

const agreed = " --acme-ca pebble-root.pem --agree-tos"

// TestUp follows docs/operations/new-cluster.md, with the mistakes of a new operator.
func TestUp(t *testing.T) {
	slow(t)
	t.Parallel()
	s := newSite(t, 90*24*time.Hour)
	first := s.up(1, "--domain chat.test --email ann@chat.test --backup "+filepath.Join(s.dir, "backups"))

	s.run(1, first, 1, "--acme-ca")
	s.run(1, first+" --acme-ca pebble-root.pem", 2, "add --agree-tos")
	s.run(1, first+agreed+fmt.Sprint(" --https-port ", s.port+siteCA), 1, "stop the program that has the port")
	if _, err := os.Stat(filepath.Join(s.dir, "h1")); err == nil {
		t.Error("a refused setup has left a directory")
	}
	s.point("chat.test", 2) // the wrong host
	s.serve(1, first+agreed, "The setup is incomplete")
	s.run(1, "cert acme status", 0, "TCP port 443 is open")
	s.point("chat.test", 1)
	printed := s.run(1, first+agreed, 0, fmt.Sprintf("https://chat.test:%d/console/#key=", s.port))
	serial := s.serial(1, "chat.test")
	s.run(1, first, 0, "every 24h")
	// The commands for the next nodes follow the node's port and the cluster's challenge, not this run's flags.
	again := "up --dir h1 --domain chat.test --acme-directory " + s.directory()
	s.run(1, again+" --acme-challenge http-01", 0, "does not listen on port 80")
	s.run(1, again, 0, fmt.Sprintf("--https-port %d --acme-challenge http-01 --join", s.port))
	s.run(1, again+" --acme-challenge tls-alpn-01", 0, fmt.Sprintf("--https-port %d --join", s.port))
	s.run(1, s.up(1, "--domain other.test"), 2, "whose name is chat.test")
	s.run(1, "app show", 0, "messages.retention = forever")

	commands := regexp.MustCompile(`sudo quorate up (--domain (\S+) .*)`).FindAllStringSubmatch(printed, -1)
	if len(commands) != 2 {
		t.Fatalf("want the commands for two more nodes:\n%s", printed)
	}
	for i, command := range commands {
		s.point(command[2], i+2)
		s.serve(i+2, s.up(i+2, command[1]), "is up at https://"+command[2])
	}
	s.run(3, "cluster rebalance", 0, "even")
	for host := 1; host <= 3; host++ {
		if s.serial(host, "chat.test") != serial || s.serial(host, "n3.chat.test") != s.serial(3, "n3.chat.test") {
			t.Errorf("host %d has other certificates", host)
		}
	}
	s.await("there is a backup", func() bool { return !strings.Contains(s.run(1, "backup schedule", 0, ""), "none yet") })
	s.run(1, "backup list backups", 0, " q-")
	s.run(1, "backup schedule", 0, "encrypted with the passphrase that the cluster keeps")

	link := must[*url.URL](t)(url.Parse(strings.TrimSpace(s.run(2, "user link tom", 0, "token="))))
	if page := s.get(2, link.Hostname(), link.Path); link.RawQuery != "" || !strings.Contains(page, "<script") {
		t.Errorf("%s has %s", link, page)
	}
	s.run(2, "app set leanmessage.enabled=on", 0, "")
	app := must[url.Values](t)(url.ParseQuery(link.Fragment)).Get("app")
	if route := s.get(2, "chat.test", "/v1/route?secure=1&appId="+app); !strings.Contains(route, "wss://n2.chat.test:") || strings.Contains(route, "127.") {
		t.Errorf("clients are sent to %s", route)
	}

	// Only an edge can answer the next challenge, and a name that the CA refuses does not hold it up.
	s.point("edge.test", 4)
	s.serve(4, s.up(4, "--domain edge.test --join "+s.run(1, "cluster join-token --role edge", 0, "")), "cert acme add edge.test")
	s.run(1, "cert acme add blocked.test edge.test --acme-directory "+s.directory(), 1, "rejectedIdentifier")
	s.serial(4, "edge.test")
	s.await("the metrics show the failure", func() bool {
		return strings.Contains(exchange(s.web, http.MethodGet, "http://"+s.address(1, siteNodes+4+3)+"/metrics", ""), "quorate_acme_failing_domains 1")
	})
	s.run(1, "cert acme remove blocked.test", 0, "removed")

	// The leader dies with the CA stopped in the middle of a renewal. Its successor finishes that.
	var named []string
	s.await("the cluster is healthy", func() bool {
		out, status := s.try(1, "cluster status")
		named = regexp.MustCompile(`meta leader n(\d)`).FindStringSubmatch(out)
		return status == 0 && named != nil
	})
	leader := must[int](t)(strconv.Atoi(named[1]))
	survivor := leader%3 + 1
	s.point("chat.test", survivor)
	_ = s.processes["pebble"].Process.Signal(syscall.SIGSTOP)
	s.start("renew", "env", fmt.Sprintf("QUORATE_PROFILE=h%d/profile.json", survivor), binary(t), "cert", "acme", "renew", "chat.test")
	s.await("the attempt is stored", func() bool {
		return regexp.MustCompile(`"pending".*next_order`).MatchString(s.run(survivor, "cert acme status --json", 0, ""))
	})
	s.kill(fmt.Sprint("h", leader))
	_ = s.processes["pebble"].Process.Signal(syscall.SIGCONT)
	s.await("the edge has a new certificate", func() bool { return s.serial(4, "chat.test") != serial })

	s.kill("pebble")
	s.serve(leader, fmt.Sprint("serve --dir h", leader), "node serves")
	s.await("the old leader has it too", func() bool { return s.serial(leader, "chat.test") == s.serial(4, "chat.test") })
}

// TestACMEInAnExistingCluster also covers http-01, and renewals that nobody asks for.
func TestACMEInAnExistingCluster(t *testing.T) {
	slow(t)
	t.Parallel()
	s := newSite(t, 20*time.Second)
	s.run(1, fmt.Sprint("cluster init --dir h1 --port ", s.port+siteNodes), 0, "Created")
	move := strings.NewReplacer(s.address(1, siteNodes), s.address(1, siteHTTPS), "[listen]", fmt.Sprintf("[listen]\nhttp = %q", s.address(1, siteHTTP)))
	for _, name := range []string{"h1/quorate.toml", "h1/profile.json"} {
		s.write(name, move.Replace(s.read(name)))
	}
	s.serve(1, "serve --dir h1", "node serves")
	s.point("chat.test", 1)
	s.run(1, "cert acme add Chat.Test. --acme-challenge http-01 --acme-directory "+s.directory()+agreed, 0, "chat.test has a certificate")
	serial := s.serial(1, "chat.test")
	s.await("the certificate is renewed", func() bool { return s.serial(1, "chat.test") != serial })
	s.await("the chat page is refused", func() bool { return strings.Contains(s.get(1, "chat.test", "/chat/"), "there is no GET") })

	s.run(1, "cert acme remove chat.test", 0, "removed")
	s.await("the certificate is no longer served", func() bool { return strings.Contains(s.get(1, "chat.test", "/"), "not chat.test") })
}
