//go:build e2e

package containers_test

import (
	"os/exec"
	"syscall"
	"testing"
)

// installed is a release with its pods, and a conversation that must survive.
type installed struct {
	*release

	pods  []*container // of the StatefulSet
	front *container   // an edge
	chat  *chat
}

func needHelm(t *testing.T) {
	t.Helper()
	if _, err := exec.LookPath("helm"); err != nil {
		t.Skip("this needs helm")
	}
}

// withChart starts the pods with the first seed last.
func withChart(t *testing.T, body func(*installed)) {
	needHelm(t)
	inSandbox(t, func(s *sandbox) {
		_, err := output(exec.Command("helm", "lint", "--strict", chart, "--set", "image.repository=quorate"))
		s.check(err)
		r := &installed{release: &release{s, map[string]object{}}, pods: make([]*container, 3)}
		r.upgrade("")
		r.front, r.pods[2], r.pods[1], r.pods[0] = r.edge("a"), r.storage(2), r.storage(1), r.storage(0)
		r.awaitCluster(append(r.pods, r.front)...)
		r.chat = newChat(r.pods[1], r.front)
		r.verify()
		body(r)
	})
}

func (r *installed) verify() {
	r.t.Helper()
	r.awaitCluster(append(r.pods, r.front)...)
	r.pods[0].exec("cluster", "rebalance")
	r.chat.talk(r.front, r.pods[0])
}

func TestHelmLostVolume(t *testing.T) {
	withChart(t, func(r *installed) {
		r.front.destroy()
		r.pods[1].stop(syscall.SIGKILL)
		r.pods[2].stop(syscall.SIGKILL)
		r.pods[0].destroy()
		empty := r.storage(0)
		empty.awaitLog("founds a new cluster only when")

		r.pods[1], r.pods[2] = r.storage(1), r.storage(2) // all at new addresses
		empty.awaitLog("--disk-lost")
		<-empty.ended

		r.upgrade("storage.diskLost=true")
		r.pods[0], r.front = r.storage(0), r.edge("b")
		r.verify()
	})
}

func TestHelmScaling(t *testing.T) {
	withChart(t, func(r *installed) {
		r.upgrade("storage.replicas=4")
		r.pods = append(r.pods, r.storage(3))
		r.verify()

		r.pods[0].exec("node", "remove", r.pods[3].name)
		r.pods[3].destroy()
		r.pods[3] = r.storage(3)
		r.pods[3].awaitLog("This is node quorate-storage-3.2 ")
		r.verify()
	})
}

func TestHelmReplacedEdges(t *testing.T) {
	withChart(t, func(r *installed) {
		r.front.stop(syscall.SIGTERM)
		r.front = r.edge("b")
		r.verify() // which waits until the old one is removed

		// That pod comes back after all, with its directory.
		late := r.edge("a")
		late.awaitLog("joins under a new name")
		<-late.ended
		rejoined := r.edge("a")
		r.awaitCluster(append(r.pods, r.front, rejoined)...)
		r.chat.talk(rejoined, r.front)
	})
}
