//go:build e2e

package clients

import (
	"context"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/e2e"
	"github.com/quorate/quorate/wire"
)

// cDriver has the address and undefined-behaviour sanitizers, which end it at the first finding.
const cDriver = "../../bin/c/test/driver"

var _ = register(language{
	name: "c", title: "C and C++", thin: true,
	missing: func() error { return needFile(cDriver) },
	command: func(*testing.T, string) *exec.Cmd { return exec.Command(cDriver) },
})

// cProgram surrounds the guide's lines of C. It prints the outcome, and each reason for having no session.
const cProgram = `#include <quorate/quorate.h>
#include <stdio.h>
#include <unistd.h>
static void on_token(void *token, quorate_client *client) { quorate_provide_token(client, token); }
static void on_state(void *token, quorate_state state, const quorate_error *error) {
  if (state == QUORATE_DISCONNECTED) printf("%%s: %%s\n", quorate_code_name(error->code), error->text);
}
static void on_result(void *client, const quorate_message *pair, const quorate_error *error) {
  printf("%%d members\n", (int)quorate_get_int(pair, quorate_Conversation_member_count));
  quorate_close(client);
}
int main(int argc, char **argv) {
  quorate_options options = {sizeof options, argv[1], argv[2], .context = argv[3], .on_token = on_token, .on_state = on_state};
  quorate_client *client = quorate_client_new(&options, NULL), *context = client;
  %s
  while (quorate_poll(client) != QUORATE_ENDED) usleep(10000);
  quorate_client_free(client);
}`

// cProject is a directory outside the checkout.
type cProject string

func newCProject(t *testing.T, files map[string]string) cProject {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return cProject(dir)
}

// run returns a command's standard output.
func (p cProject) run(t *testing.T, name string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stderr, cmd.WaitDelay = string(p), os.Stderr, time.Minute
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}

func startClusterForC(t *testing.T) (cluster *e2e.Cluster, token string) {
	t.Helper()
	cluster = e2e.StartIn(t, binary, t.TempDir(), "--nodes", "1")
	token, err := client.SignToken(wire.AppID(cluster.App.ID), "ann", cluster.App.Key, time.Now(), time.Hour)
	must(t, err)
	return cluster, token
}

// TestCGuide runs the guide's C++ in a project that gets the library from a git URL, and its C with an installed copy.
func TestCGuide(t *testing.T) {
	if !available(t, "c") {
		return
	}
	repository := newCProject(t, nil)
	must(t, os.CopyFS(filepath.Join(string(repository), "client/c"), os.DirFS("../../client/c")))
	repository.run(t, "git", "init", "--initial-branch=main")
	repository.run(t, "git", "add", ".")
	repository.run(t, "git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", "commit", "-m", "test")

	blocks, prefix := guideBlocks(t, "client-c.md"), t.TempDir()
	lists := strings.Replace(blocks["cmake"][0], "https://github.com/quorate/quorate", "file://"+string(repository), 1)
	if lists == blocks["cmake"][0] {
		t.Fatal("the guide's CMakeLists.txt does not name the repository")
	}
	game := newCProject(t, map[string]string{"CMakeLists.txt": lists, "main.cpp": blocks["cpp"][0]})
	game.run(t, "cmake", "-B", "build")
	game.run(t, "cmake", "--build", "build")
	game.run(t, "cmake", "--install", "build", "--prefix", prefix)
	plain := newCProject(t, map[string]string{
		"main.c": fmt.Sprintf(cProgram, blocks["c"][0]),
		"CMakeLists.txt": "cmake_minimum_required(VERSION 3.21)\nproject(plain C)\nfind_package(quorate REQUIRED)\n" +
			"add_executable(plain main.c)\ntarget_link_libraries(plain quorate::quorate)\n",
	})
	plain.run(t, "cmake", "-B", "build", "-DCMAKE_PREFIX_PATH="+prefix)
	plain.run(t, "cmake", "--build", "build")

	cluster, token := startClusterForC(t)
	out := game.run(t, "build/game", cluster.HTTP(0), cluster.App.ID, token)
	equal(t, slices.Sorted(strings.Lines(blocks["text"][0])), slices.Sorted(strings.Lines(out)))

	untrusted := httptest.NewTLSServer(nil)
	defer untrusted.Close()
	out = plain.run(t, "build/plain", untrusted.URL+","+cluster.HTTP(0), cluster.App.ID, token)
	if !strings.HasPrefix(out, "unavailable: ") || !strings.Contains(out, "certificate") || !strings.HasSuffix(out, "\n2 members\n") {
		t.Errorf("got %q, want a refused certificate, and then a direct chat", out)
	}
}

// TestCWindows has the DLL refuse an unknown CA, and then exchange messages and a file over TLS.
func TestCWindows(t *testing.T) {
	build := os.Getenv("QUORATE_WINDOWS_BUILD")
	if build == "" {
		t.Skip(`"make c-windows" runs it`)
	}
	cluster, token := startClusterForC(t)
	cluster.Run(nil, "app", "set", "conversation.ids=anyone") // the program names its conversation
	cluster.UseTLS()
	text, err := os.ReadFile(cluster.CA())
	must(t, err)
	ca, _ := pem.Decode(text)
	t.Setenv("WINEPREFIX", t.TempDir())
	t.Setenv("WINEDEBUG", "-all")
	t.Setenv("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe,winedbg.exe=") // no downloads, menu entries or dialogs
	defer func() { _ = exec.Command("wineserver", "--kill").Run() }()               // only that of the prefix

	// Wine 8 does not match the IP addresses of a certificate.
	args := []string{"test/windows_test.exe", strings.Replace(cluster.HTTP(0), "127.0.0.1", "localhost", 1), cluster.App.ID, token}
	if out := cProject(build).run(t, "wine", args...); !strings.HasPrefix(out, "unavailable: ") || !strings.Contains(out, "certificate") {
		t.Errorf("got %q, want a refused certificate", out)
	}
	equal(t, "200 messages, 1500000 bytes", cProject(build).run(t, "wine", append(args, base64.StdEncoding.EncodeToString(ca.Bytes))...))
}

// TestCGodot has Godot load the shared library, send a message and unload it, twice.
func TestCGodot(t *testing.T) {
	plugin := os.Getenv("QUORATE_GODOT_PLUGIN")
	if plugin == "" {
		t.Skip(`"make c-godot" runs it`)
	}
	interfaces, err := net.Interfaces()
	must(t, err)
	for _, one := range interfaces {
		if one.Flags&(net.FlagUp|net.FlagLoopback) == net.FlagUp {
			t.Fatalf("the interface %s is up, want a network namespace with only loopback", one.Name)
		}
	}
	cluster, token := startClusterForC(t)
	bob, err := client.Dial(t.Context(), client.Options{Servers: []string{cluster.HTTP(0)}, App: wire.AppID(cluster.App.ID), Key: cluster.App.Key, User: "bob"})
	must(t, err)
	defer bob.Close()
	guild, err := bob.Create(t.Context(), client.NewConversation{Members: []wire.UserID{"ann"}})
	must(t, err)

	script, err := os.ReadFile("../../client/c/test/godot/game.gd")
	must(t, err)
	game := newCProject(t, map[string]string{"project.godot": "config_version=4\n", "game.gd": string(script)})
	for _, name := range []string{"HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"} { // Godot writes logs and settings there
		t.Setenv(name, t.TempDir())
	}
	t.Setenv("QUORATE_PLUGIN", plugin)
	t.Setenv("QUORATE_SERVER", cluster.HTTP(0))
	t.Setenv("QUORATE_APP", cluster.App.ID)
	t.Setenv("QUORATE_TOKEN", token)
	t.Setenv("QUORATE_CONVERSATION", string(guild.ID))
	t.Setenv("no_proxy", "*")
	_, out, _ := strings.Cut(game.run(t, "godot3-server", "--path", ".", "--script", "game.gd"), "game: ")
	equal(t, "sent 1, loaded: True\ngame: terminated, loaded: False\ngame: sent 2, loaded: True\ngame: terminated, loaded: False\n", out)
}
