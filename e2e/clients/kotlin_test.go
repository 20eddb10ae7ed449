//go:build e2e

package clients

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/quorate/quorate/e2e"
)

// withStore starts another client of the actor's user on a store.
func (a *actor) withStore(t *testing.T, dir string, offline bool) *actor {
	t.Helper()
	phone := a.device("phone")
	phone.login.Store, phone.login.Offline = dir, offline
	phone.do(t, command{Op: "connect"})
	return phone
}

// outboxSurvivesKill queues messages offline, and kills the JVM while it sends them.
func outboxSurvivesKill(t *testing.T, a *actor) {
	store, file, texts := t.TempDir(), filepath.Join(t.TempDir(), "笔记 1.txt"), numbered("queued", 100)
	must(t, os.WriteFile(file, []byte("attached"), 0o600))
	phone := a.withStore(t, store, true)
	phone.do(t, command{Op: "queue", Texts: texts[:1], Text: file})
	phone.do(t, command{Op: "queue", Texts: texts[1:]})
	phone.do(t, command{Op: "close"})
	stale := t.TempDir() // as if no acknowledgement had reached the disk
	must(t, os.CopyFS(stale, os.DirFS(store)))

	a.do(t, command{Op: "follow"})
	jvm, doomed := startKotlin(t), *a
	doomed.driver = jvm
	doomed.withStore(t, store, false)
	for range 10 {
		a.do(t, command{Op: "next"})
	}
	jvm.kill()

	for _, dir := range []string{store, stale} {
		phone = a.withStore(t, dir, false)
		equal(t, "", phone.do(t, command{Op: "flush"}).Text)
		phone.do(t, command{Op: "close"})
		equal(t, texts, textsOf(messagesOf(a.stored(t)...)))
	}
	var content strings.Builder
	must(t, a.talk.Download(t.Context(), a.stored(t)[0].Elements[0].File.FileID, &content))
	equal(t, "attached", content.String())
}

// storeFollowsCluster checks that views work offline, and that the disk loses what the cluster has removed.
func storeFollowsCluster(t *testing.T, a *actor) {
	store := t.TempDir()
	regretted := a.say(t, "regretted", "")
	a.say(t, "confidential", "")
	a.say(t, "preview", "")
	for _, offline := range []bool{false, true} {
		phone := a.withStore(t, store, offline)
		phone.do(t, command{Op: "open", Size: 10})
		phone.do(t, command{Op: "watch", Size: 10})
		phone.shows(t, "regretted", "confidential", "preview")
		eventually(t, []string{fmt.Sprintf("%s 3", a.talk.ID())}, func() []string { return phone.do(t, command{Op: "chats"}).Chats })
		phone.do(t, command{Op: "close"})
	}
	onDisk := func(text string) bool {
		records, err := filepath.Glob(filepath.Join(store, "*.record"))
		must(t, err)
		for _, path := range records {
			if data, err := os.ReadFile(path); err == nil && bytes.Contains(data, []byte(text)) {
				return true
			}
		}
		return false
	}
	must(t, a.talk.Recall(t.Context(), regretted))
	phone := a.withStore(t, store, false)
	eventually(t, false, func() bool { return onDisk("regretted") })
	phone.do(t, command{Op: "close"})
	equal(t, true, onDisk("confidential"))

	_, err := a.talk.Remove(t.Context(), a.login.User)
	must(t, err)
	phone = a.withStore(t, store, false)
	eventually(t, false, func() bool { return onDisk("confidential") })
	phone.do(t, command{Op: "close"})
}

// timelineResumes checks that a timeline is empty while its user is no member. It shares its log with a subscription.
func timelineResumes(t *testing.T, a *actor) {
	a.do(t, command{Op: "open", Size: 1})
	a.do(t, command{Op: "follow"})
	a.say(t, "first", "")
	a.shows(t, "first")
	equal(t, 1, a.do(t, command{Op: "next"}).Entry.Offset)
	_, err := a.talk.Remove(t.Context(), a.login.User)
	must(t, err)
	a.shows(t)
	a.say(t, "meanwhile", "")
	_, err = a.talk.Add(t.Context(), a.login.User)
	must(t, err)
	a.shows(t, "meanwhile")
}

// overTLS restarts the first node with TLS. The client uses version 1.2, like Android 9 and older.
func overTLS(t *testing.T, cluster *e2e.Cluster, a *actor) {
	dir, trusted := cluster.Nodes[0].Dir, filepath.Join(t.TempDir(), "trusted.p12")
	path := filepath.Join(dir, "quorate.toml")
	config, err := os.ReadFile(path)
	must(t, err)
	must(t, os.WriteFile(path, bytes.Replace(config, []byte("plain_clients = true"), []byte("plain_clients = false"), 1), 0o600))
	must(t, syscall.Kill(cluster.Nodes[0].PID, syscall.SIGTERM))
	cluster.Restart(0)
	keytool := exec.Command("keytool", "-importcert", "-noprompt", "-file", filepath.Join(dir, "../ca.crt"), "-keystore", trusted, "-storepass", "public")
	if out, err := keytool.CombinedOutput(); err != nil {
		t.Fatalf("import the cluster's CA: %v\n%s", err, out)
	}

	a = a.device("phone")
	a.driver = startKotlin(t, "-Djavax.net.ssl.trustStore="+trusted, "-Djavax.net.ssl.trustStorePassword=public", "-Djdk.tls.client.protocols=TLSv1.2")
	a.login.Server = strings.Replace(a.login.Server, "http:", "https:", 1)
	a.do(t, command{Op: "connect"})
	transfer := files(t, a)
	transfer(t, 0)
	transfer(t, 1)
}

// TestKotlinGuide builds the guide's code against the installed artifact, outside the checkout, and runs its program.
func TestKotlinGuide(t *testing.T) {
	if !isBuilt(t, "kotlin", kotlinClassPath) {
		return
	}
	guide, err := os.ReadFile("../../docs/guides/client-kotlin.md")
	must(t, err)
	blocks := map[string][]string{}
	for _, block := range regexp.MustCompile("(?s)```(\\w+)\n(.*?)```").FindAllStringSubmatch(string(guide), -1) {
		blocks[block[1]] = append(blocks[block[1]], block[2])
	}
	project := t.TempDir()
	must(t, os.Mkdir(filepath.Join(project, "src"), 0o700))
	must(t, os.WriteFile(filepath.Join(project, "pom.xml"), []byte(blocks["xml"][0]), 0o600))
	must(t, os.WriteFile(filepath.Join(project, "src", "Main.kt"), []byte(strings.Join(blocks["kotlin"], "\n")), 0o600))

	cluster := e2e.StartIn(t, binary, t.TempDir(), firstPort+100, "--nodes", "1")
	maven := exec.CommandContext(t.Context(), "mvn", "-B", "-q", "-Dkotlin.compiler.daemon=false", "compile", "exec:java")
	maven.Dir = project
	maven.Env = append(os.Environ(), "MAVEN_OPTS=-XX:TieredStopAtLevel=1 "+os.Getenv("MAVEN_OPTS"),
		"QUORATE_SERVER="+cluster.HTTP(0), "QUORATE_APP="+cluster.App.ID, "QUORATE_KEY="+cluster.App.Key)
	if out, err := maven.CombinedOutput(); err != nil || !strings.Contains(string(out), blocks["text"][0]) {
		t.Fatalf("got %v and:\n%s\nwant:\n%s", err, out, blocks["text"][0])
	}
}
