//go:build e2e

package containers_test

import (
	"crypto/rand"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func composeCommand(args ...string) *exec.Cmd {
	if _, err := exec.LookPath("docker-compose"); err == nil {
		return exec.Command("docker-compose", args...)
	}
	return exec.Command("docker", append([]string{"compose"}, args...)...)
}

func (s *sandbox) renderCompose(secrets map[string]string) map[string]spec {
	cmd := composeCommand("--file", "../../deploy/compose.yaml", "--env-file", os.DevNull, "config", "--format", "json")
	for name, value := range secrets {
		cmd.Env = append(cmd.Environ(), name+"="+value)
	}
	text, err := output(cmd)
	s.check(err)
	var file struct {
		Services map[string]struct {
			Command, Tmpfs []string
			Environment    map[string]string
			Volumes        []struct{ Target string }
		}
	}
	s.check(json.Unmarshal([]byte(text), &file))
	specs := map[string]spec{}
	for name, service := range file.Services {
		sp := spec{name: name, host: name, args: service.Command}
		sp.mount, _, _ = strings.Cut(service.Tmpfs[len(service.Tmpfs)-1], ":")
		for _, mount := range service.Tmpfs {
			if !strings.Contains(mount, "uid=10001") {
				s.t.Errorf("the image's user cannot write to %s of %s", mount, name)
			}
		}
		for _, volume := range service.Volumes {
			sp.mount = volume.Target
		}
		for variable, value := range service.Environment {
			sp.env = append(sp.env, variable+"="+value)
		}
		specs[name] = sp
	}
	return specs
}

func TestCompose(t *testing.T) {
	if composeCommand("version").Run() != nil {
		t.Skip("this needs Docker Compose, but no Docker engine")
	}
	inSandbox(t, func(s *sandbox) {
		secrets := map[string]string{}
		for _, name := range []string{"JOIN_SECRET", "EDGE_SECRET", "APP_KEY", "MASTER_KEY"} {
			secrets[name] = rand.Text() + rand.Text()
		}
		services := s.renderCompose(secrets)
		var all []*container
		for _, name := range []string{"storage1", "edge1", "storage2", "storage3", "edge2"} {
			all = append(all, s.start(services[name]))
		}
		s.awaitCluster(all...)
		storage, edge := all[0], all[1]
		tea := newChat(storage, edge)
		tea.talk(edge, all[4])
		if list := storage.exec("node", "list"); !strings.Contains(list, "http://127.0.0.1:7410") {
			t.Errorf("clients are not told of the published port:\n%s", list)
		}

		if link := storage.exec("console"); !strings.Contains(link, "http://"+storage.ip+":7400/console/") {
			t.Errorf("the console's link is %s", link)
		}

		for _, c := range all {
			config, err := os.ReadFile(filepath.Join(c.volume(), "quorate.toml"))
			s.check(err)
			for name, secret := range secrets {
				if strings.Contains(string(config)+c.log(), secret) {
					t.Errorf("%s is in the configuration or log of %s", name, c.name)
				}
				if c == edge && name != "EDGE_SECRET" && strings.Contains(strings.Join(c.env, " "), secret) {
					t.Errorf("an edge is given %s", name)
				}
			}
		}
		if _, err := output(storage.command("conversation", "create", "--as", "tom", "--server", "http://"+edge.ip+":7400")); err == nil || !strings.Contains(err.Error(), "not known") {
			t.Errorf("the operator app at an edge: %v", err)
		}

		mixedUp := services["edge1"]
		mixedUp.name, mixedUp.host, mixedUp.args = "storage4", "storage4", []string{"serve", "--host=storage4"}
		mixedUp.env = slices.Concat(mixedUp.env, []string{"QUORATE_JOIN_EDGE_SECRET=", "QUORATE_JOIN_SECRET=" + secrets["EDGE_SECRET"]})
		s.start(mixedUp).awaitLog("does not have the same join secret")
		s.awaitCluster(all...)
	})
}
