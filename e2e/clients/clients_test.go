//go:build e2e

package clients

import (
	"fmt"
	"net/http"
	"sync"
	"syscall"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/e2e"
	"github.com/quorate/quorate/wire"
)

const (
	binary    = "../../bin/quorate"
	firstPort = 26000
)

// faults end every node once, so each client loses its session and each shard its leader.
var faults = []struct {
	node   int
	signal syscall.Signal
}{{0, syscall.SIGKILL}, {1, syscall.SIGKILL}, {2, syscall.SIGKILL}, {0, syscall.SIGTERM}}

func TestClients(t *testing.T) {
	cluster := e2e.StartIn(t, binary, t.TempDir(), firstPort, "--app-setting", "session.expire=on")
	drivers := map[string]driver{"go": &goDriver{t: t}}
	if isBuilt(t, "typescript", esbuild) {
		drivers["typescript"] = startTypeScript(t)
	}
	if isBuilt(t, "kotlin", kotlinClassPath) {
		drivers["kotlin"] = startKotlin(t)
	}
	cleanup := t.Cleanup
	dial := func(t *testing.T, user wire.UserID) *client.Client {
		t.Helper()
		c, err := client.Dial(t.Context(), client.Options{
			Servers: []string{cluster.HTTP(2)}, App: wire.AppID(cluster.App.ID), Key: cluster.App.Key, User: user,
		})
		must(t, err)
		cleanup(func() { _ = c.Close() })
		return c
	}
	peer := dial(t, "peer")
	newActor := func(t *testing.T, language, role string) *actor {
		t.Helper()
		name := language + "-" + role
		info, err := peer.Create(t.Context(), client.NewConversation{Members: []wire.UserID{wire.UserID(name)}, Join: client.InvitedJoins})
		must(t, err)
		// Each knows one node, and must learn the others.
		l := login{Server: cluster.HTTP(0), App: wire.AppID(cluster.App.ID), Key: cluster.App.Key, User: wire.UserID(name), LifeSeconds: 3600}
		a := &actor{driver: drivers[language], name: name, login: l, peer: peer, talk: peer.Conversation(info.ID), dial: dial}
		a.do(t, command{Op: "connect"})
		return a
	}

	steps := map[string]step{}
	var talkers []*actor
	for language := range drivers {
		talkers = append(talkers, newActor(t, language, "talker"))
		for name, prepare := range scenarios {
			t.Run(language+"/"+name, func(t *testing.T) { steps[language+"/"+name] = prepare(t, newActor(t, language, name)) })
		}
	}
	load := startTraffic(t, talkers)
	for round, fault := range faults {
		load.during(t, func() {
			load.recorder.Note(wire.NodeID(cluster.Nodes[fault.node].Name), "%v", fault.signal)
			must(t, syscall.Kill(cluster.Nodes[fault.node].PID, fault.signal))
		}, func() {
			var running sync.WaitGroup
			for name, run := range steps {
				running.Go(func() { t.Run(fmt.Sprint(name, "/", round), func(t *testing.T) { run(t, round) }) })
			}
			running.Wait()
		})
		for _, a := range talkers {
			eventually(t, true, func() bool {
				node := a.do(t, command{Op: "status"}).Node
				return node != "" && node != wire.NodeID(cluster.Nodes[fault.node].Name)
			})
		}
		cluster.Restart(fault.node)
		eventually(t, true, func() bool { return isHealthy(cluster.HTTP(fault.node)) })
		if t.Failed() {
			break
		}
	}
	t.Run("checkers", func(t *testing.T) { load.judge(t) })
	t.Run("late-sign-in", func(t *testing.T) { lateSignIn(t, talkers[0].login) })

	if drivers["kotlin"] != nil {
		t.Run("kotlin/outbox", func(t *testing.T) { outboxSurvivesKill(t, newActor(t, "kotlin", "outbox")) })
		t.Run("kotlin/store", func(t *testing.T) { storeFollowsCluster(t, newActor(t, "kotlin", "store")) })
		t.Run("kotlin/rejoin", func(t *testing.T) { timelineResumes(t, newActor(t, "kotlin", "rejoin")) })
		t.Run("kotlin/tls", func(t *testing.T) { overTLS(t, cluster, newActor(t, "kotlin", "tls")) })
	}
}

func isHealthy(node string) bool {
	response, err := http.Get(node + "/healthz")
	if err != nil {
		return false
	}
	_ = response.Body.Close()
	return response.StatusCode == http.StatusOK
}
