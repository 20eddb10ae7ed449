//go:build e2e

package containers_test

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// slowLink limits large packets to 2 Mbit/s, which stands in for a backlog of gigabytes. Heartbeats and single messages pass.
const slowLink = `PATH=$PATH:/sbin; ip link set lo mtu 1500 gso_max_size 1500
	tc qdisc add dev lo root handle 1: htb default 2
	tc class add dev lo parent 1: classid 1:1 htb rate 10gbit quantum 60000
	tc class add dev lo parent 1: classid 1:2 htb rate 2mbit
	tc filter add dev lo parent 1: protocol ip u32 match u16 0 0xfc00 at 2 flowid 1:1`

// terminate stops a pod as the kubelet does: the preStop hook, whose result it ignores, and then SIGTERM.
func (c *container) terminate() {
	began := time.Now()
	_, err := c.get(c.preStop)
	c.t.Logf("the preStop hook of %s took %.0f s: %v", c.name, time.Since(began).Seconds(), err)
	c.stop(syscall.SIGTERM)
}

func (c *container) ready() error {
	_, err := c.get(c.probes[len(c.probes)-1])
	return err
}

// keepSending sends messages through the edge. The function that it returns stops that, and fails if a send has failed.
func (r *installed) keepSending() (stop func()) {
	ctx, cancel := context.WithCancel(r.t.Context())
	var sender sync.WaitGroup
	var failures []error
	sender.Go(func() {
		ticks := time.NewTicker(300 * time.Millisecond)
		defer ticks.Stop()
		for ; ctx.Err() == nil; <-ticks.C {
			_, err := output(r.chat.command(r.front, "message", "send", r.chat.conversation, "hello", "--timeout", "10s"))
			failures = append(failures, err)
		}
	})
	return func() {
		cancel()
		sender.Wait()
		r.t.Logf("%d sends", len(failures))
		r.check(errors.Join(failures...))
	}
}

// TestHelmRollout restarts each storage pod, and twice one of them returns far behind. The first time, the next pod
// waits for its readiness probe, as in an update or an eviction. The second time, the next pod is deleted at once, so
// that only its own preStop hook holds it back.
func TestHelmRollout(t *testing.T) {
	withChart(t, func(r *installed) {
		random := make([]byte, 3600)
		_, _ = rand.Read(random)
		returnBehind := func(i int) {
			r.pods[i].terminate()
			_, _ = output(exec.Command("sh", "-c", "PATH=$PATH:/sbin; tc qdisc del dev lo root")) // there is none at first
			r.chat.run(r.front, "message", "send", r.chat.conversation, base64.StdEncoding.EncodeToString(random), "--count", "1500")
			_, err := output(exec.Command("sh", "-ec", slowLink))
			r.check(err)
			r.pods[i] = r.storage(i)
		}
		stopSending := r.keepSending()

		returnBehind(2)
		r.await("the pod serves", func() error { _, err := r.pods[2].get("7400/livez"); return err })
		if _, err := output(r.pods[0].command("node", "can-stop", r.pods[1].name)); err == nil || !strings.Contains(err.Error(), "the replica on "+r.pods[2].name) {
			r.t.Errorf("can-stop beside a lagging pod: %v", err)
		}
		r.await("the lagging pod is ready", func() error {
			r.check(errors.Join(r.pods[0].ready(), r.pods[1].ready(), r.front.ready()))
			return r.pods[2].ready()
		})
		r.pods[0].exec("node", "can-stop", r.pods[1].name)

		returnBehind(1)
		r.pods[0].terminate()
		r.chat.run(r.front, "message", "send", r.chat.conversation, "hello", "--timeout", "10s")
		r.pods[0] = r.storage(0)
		r.await("the last pod is ready", r.pods[0].ready)
		stopSending()
		r.awaitCluster(append(r.pods, r.front)...)
	})
}
