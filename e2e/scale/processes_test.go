package scale

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/e2e"
	"github.com/quorate/quorate/wire"
)

const (
	processNodes, processEdges, processUsers = 12, 3, 60

	// maxDeviation bounds the ratio between a real count and the virtual one, in either direction.
	maxDeviation = 1.5

	// virtualVariable names the file in which the child process leaves the virtual counts.
	virtualVariable = "SCALE_VIRTUAL"
)

// tally is what the nodes' own metrics count too: no gossip, and no packet headers.
type tally struct{ Messages, Bytes, Syncs float64 }

func (a tally) plus(b tally, factor float64) tally {
	return tally{a.Messages + factor*b.Messages, a.Bytes + factor*b.Bytes, a.Syncs + factor*b.Syncs}
}

// rates has the cost of an idle second for the whole cluster, and that of a send beyond it.
type rates struct{ Idle, Send tally }

// TestProcesses is "make scale-processes". It runs one load in virtual time and on real processes, and
// then fails a zone of those.
func TestProcesses(t *testing.T) {
	path := os.Getenv(processesVariable)
	if path == "" {
		t.Skip("needs " + processesVariable)
	}
	t.Setenv(virtualVariable, cmp.Or(os.Getenv(virtualVariable), filepath.Join(t.TempDir(), "rates")))
	if !t.Run("virtual", func(t *testing.T) { inBubble(t, measureVirtual) }) || os.Getenv(bubbleVariable) != "" {
		return
	}
	var simulated rates
	text, err := os.ReadFile(os.Getenv(virtualVariable))
	if err = errors.Join(err, json.Unmarshal(text, &simulated)); err != nil {
		t.Fatal(err)
	}

	found := &findings{t: t}
	defer func() {
		writeReport(t, path, fmt.Sprintf("\n| %d nodes and %d edges: real processes against virtual time | Measured | Target |\n|---|--:|--:|\n%s", processNodes, processEdges, &found.text))
	}()
	processes, c := startProcesses(t)
	measured := measureRates(c, func() tally { return scrape(t, processes) })
	compare := func(what string, got, want float64) {
		found.add(what, fmt.Sprintf("%.1f against %.1f: %.2f times", got, want, got/want), fmt.Sprintf("within %g times", maxDeviation),
			got <= want*maxDeviation && want <= got*maxDeviation)
	}
	compare("Send: peer messages", measured.Send.Messages, simulated.Send.Messages)
	compare("Send: peer bytes", measured.Send.Bytes, simulated.Send.Bytes)
	compare("Send: syncs", measured.Send.Syncs, simulated.Send.Syncs)
	compare("Idle second: peer messages", measured.Idle.Messages, simulated.Idle.Messages)
	compare("Idle second: peer bytes", measured.Idle.Bytes, simulated.Idle.Bytes)
	found.add("Idle second: syncs", fmt.Sprintf("%.1f against %.1f", measured.Idle.Syncs, simulated.Idle.Syncs), "less than one for each node", measured.Idle.Syncs < processNodes)
	failZone(t, processes, c, found)
}

func measureVirtual(t *testing.T) {
	w := newWorld(t, options{nodes: processNodes, zones: lifeZones, edges: processEdges})
	w.settle(time.Minute)
	text, err := json.Marshal(measureRates(w.newChat(processUsers), func() tally {
		all := w.counts().total()
		delete(all.sent, kindGossip)
		sent := all.sent.total()
		return tally{float64(sent.messages), float64(sent.bytes - sent.packets*tcpHeaderBytes), float64(all.syncs)}
	}))
	if err = errors.Join(err, os.WriteFile(os.Getenv(virtualVariable), text, 0o600)); err != nil {
		t.Fatal(err)
	}
}

// measureRates lets a chat rest, idle and send. The windows are multiples of the nodes' periodic exchanges.
func measureRates(c *chat, read func() tally) (r rates) {
	const rest, window, afterLastSend = 15 * time.Second, 20 * time.Second, 5 * time.Second
	time.Sleep(rest)
	before, began := read(), time.Now()
	time.Sleep(window)
	r.Idle = tally{}.plus(read().plus(before, -1), 1/time.Since(began).Seconds())

	before, began = read(), time.Now()
	first, stop := len(c.sends()), c.run(time.Second)
	time.Sleep(window - afterLastSend)
	stop()
	time.Sleep(afterLastSend)
	spent := read().plus(before, -1).plus(r.Idle, -time.Since(began).Seconds())
	r.Send = tally{}.plus(spent, 1/float64(len(c.sends())-first))
	return r
}

// startProcesses runs "quorate dev", and signs the users in at its edges.
func startProcesses(t *testing.T) (*e2e.Cluster, *chat) {
	t.Helper()
	binary, err := filepath.Abs("../../bin/quorate")
	if err != nil {
		t.Fatal(err)
	}
	processes := e2e.StartIn(t, binary, t.TempDir(), append(e2e.Unlimited(), strings.Fields(fmt.Sprintf("--nodes %d --edges %d --zones %d", processNodes, processEdges, lifeZones))...)...)
	w := &world{t: t, reroute: func(at *machine, o *client.Options) {
		o.Servers, o.Dialer, o.App, o.Key = []string{at.host}, nil, wire.AppID(processes.App.ID), processes.App.MasterKey
	}}
	for _, p := range processes.Nodes[processNodes:] {
		w.edges = append(w.edges, &machine{id: wire.NodeID(p.Name), host: p.HTTP})
	}
	processes.Run(nil, "cluster", "rebalance")
	return processes, w.newChat(processUsers)
}

// scrape sums the metrics of all processes.
func scrape(t *testing.T, processes *e2e.Cluster) (sum tally) {
	t.Helper()
	into := map[string]*float64{"quorate_peer_messages_total": &sum.Messages, "quorate_peer_bytes_total": &sum.Bytes, "quorate_log_sync_duration_seconds_count": &sum.Syncs}
	for _, p := range processes.Nodes {
		text, err := metricsOf(t, p)
		if err != nil {
			t.Fatalf("read the metrics of %s: %v", p.Name, err)
		}
		for line := range strings.Lines(text) {
			if name, value, _ := strings.Cut(strings.TrimSpace(line), " "); into[name] != nil {
				number, err := strconv.ParseFloat(value, 64)
				if err != nil {
					t.Fatal(err)
				}
				*into[name] += number
			}
		}
	}
	return sum
}

// metricsOf reads from the third port after a process's client port.
func metricsOf(t *testing.T, p e2e.Process) (string, error) {
	t.Helper()
	address, err := net.ResolveTCPAddr("tcp", p.QUIC)
	if err != nil {
		return "", err
	}
	address.Port += 3
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address.String()+"/metrics", nil)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(response.Body)
	return string(text), errors.Join(err, response.Body.Close())
}

// failZone freezes the first zone under load, and then kills it. Its nodes come first in the profile too.
func failZone(t *testing.T, processes *e2e.Cluster, c *chat, found *findings) {
	t.Helper()
	const (
		maxCommand = 8 * time.Second // a command also has to find a node that responds
		maxCauses  = 3               // the zone, its shards, and maybe those that still elect a leader
	)
	signal := func(s syscall.Signal) {
		for i := 0; i < processNodes; i += lifeZones {
			_ = syscall.Kill(processes.Nodes[i].PID, s) // after a failure it may have ended
		}
	}
	diagnose := func(how string) {
		for _, command := range []string{"cluster status", "doctor"} {
			began := time.Now()
			out, err := processes.Try(nil, strings.Fields(command)...)
			found.took(fmt.Sprintf("A zone is %s: `quorate %s`", how, command), time.Since(began), maxCommand)
			t.Logf("$ quorate %s\n%s%v", command, out, err)
			exit, _ := errors.AsType[*exec.ExitError](err)
			causes := strings.Count("\n"+out, "\nproblem ") + strings.Count(out, "\nwarning: ")
			found.add("… problems that it prints, one of which is the zone", strconv.Itoa(causes), fmt.Sprint("at most ", maxCauses),
				exit != nil && exit.ExitCode() == 1 && causes <= maxCauses && strings.Contains(out, `zone "z1" is down`))
		}
	}
	first, stop := len(c.sends()), c.run(2*time.Second)
	signal(syscall.SIGSTOP)
	t.Cleanup(func() { signal(syscall.SIGCONT) })
	time.Sleep(2 * time.Second) // for the elections
	diagnose("frozen")
	signal(syscall.SIGKILL)
	diagnose("killed")
	stop()
	c.check()
	sends := c.sends()[first:]
	found.took("… slowest send or delivery", slowest(sends), maxPause)
	failed := len(slices.DeleteFunc(sends, func(s send) bool { return s.err == nil }))
	found.add("… failed sends; none is lost", strconv.Itoa(failed), "none", failed == 0)
}
