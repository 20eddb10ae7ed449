//go:build e2e

package e2e

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
	"testing"
	"time"
)

// The shape of the measured history, which "bench ingest" also gets. In both, users have no profiles.
const (
	messagesPerConversation = 20
	importMembers           = 2
	importTextBytes         = 256
)

// TestImportSpeed imports IMPORT_MESSAGES messages and a tenth of that, and compares the rate with that of "bench
// ingest". Each measurement has a new cluster. It judges no figure. "make import-bench" runs it.
func TestImportSpeed(t *testing.T) {
	messages, _ := strconv.Atoi(os.Getenv("IMPORT_MESSAGES"))
	if messages < 100*messagesPerConversation {
		t.Skip("a measurement: run make import-bench, with at least 2000 messages")
	}
	var live figures
	var tenth, whole importCost
	t.Run("ingest", func(t *testing.T) {
		cmd := Start(t).Command(t.Context(), nil, "bench", "ingest", "--json", "--in-flight", "512", "--conversations", strconv.Itoa(messages/messagesPerConversation),
			"--members", strconv.Itoa(importMembers), "--body", strconv.Itoa(importTextBytes))
		cmd.Stderr = os.Stderr
		out, err := cmd.Output()
		if err = errors.Join(err, json.Unmarshal(out, &live)); err != nil {
			t.Fatal(err)
		}
	})
	t.Run("tenth", func(t *testing.T) { tenth = measureImport(t, messages/10) })
	t.Run("whole", func(t *testing.T) { whole = measureImport(t, messages) })
	if t.Failed() {
		return
	}
	t.Logf("bench ingest: %.0f messages a second", live.Completed)
	t.Logf("import of a tenth: %v", tenth)
	t.Logf("import: %v", whole)
	t.Logf("the import's rate is %.2f times that of bench ingest (wanted: at least 0.5)", whole.rate()/live.Completed)
	t.Logf("ten times the messages take %.1f times as long (wanted: about 10)", whole.took.Seconds()/tenth.took.Seconds())
	t.Logf("the command needs %d MB (wanted: below 500)", whole.memory/1e6)
}

type importCost struct {
	messages  int
	took, cpu time.Duration
	memory    int64 // the command's peak resident size in bytes
}

func (c importCost) rate() float64 { return float64(c.messages) / c.took.Seconds() }

func (c importCost) String() string {
	return fmt.Sprintf("%d messages in %.1f s, %.0f a second; the command used %.1f s of CPU and %d MB", c.messages, c.took.Seconds(), c.rate(), c.cpu.Seconds(), c.memory/1e6)
}

func measureImport(t *testing.T, messages int) importCost {
	t.Helper()
	name := filepath.Join(t.TempDir(), "history.jsonl")
	writeHistory(t, name, messages)
	cmd := Start(t).Command(t.Context(), nil, "app", "import", name, "--json")
	cmd.Stderr = os.Stderr
	began := time.Now()
	out, err := cmd.Output()
	took := time.Since(began)
	var report struct {
		Parts map[string]struct{ Added int }
	}
	if err = errors.Join(err, json.Unmarshal(out, &report)); err != nil || report.Parts["message"].Added != messages {
		t.Fatalf("%v: %.2000s", err, out)
	}
	memory := cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss
	if runtime.GOOS == "linux" {
		memory <<= 10
	}
	return importCost{messages, took, cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), memory}
}

// writeHistory writes messages in the order of their times, so that those of one conversation are far apart.
func writeHistory(t *testing.T, name string, messages int) {
	t.Helper()
	f, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	w, random, conversations := bufio.NewWriter(f), rand.New(rand.NewPCG(1, 2)), messages/messagesPerConversation
	user := func(conversation, member int) int { return (conversation + member) % conversations }
	for c := range conversations {
		fmt.Fprintf(w, `{"type":"conversation","id":"c%d","name":"Group %[1]d"}`+"\n", c)
		for member := range importMembers {
			fmt.Fprintf(w, `{"type":"member","conversation":"c%d","user":"u%d"}`+"\n", c, user(c, member))
		}
	}
	text := make([]byte, importTextBytes)
	for m := range messages {
		for i := range text {
			text[i] = "abcdefghijklmnopqrstuvwxyz      "[random.Uint32()%32]
		}
		c := m % conversations
		fmt.Fprintf(w, `{"type":"message","conversation":"c%d","id":"m%d","from":"u%d","time":%d,"text":"%s"}`+"\n", c, m, user(c, random.IntN(importMembers)), 1_700_000_000_000+int64(m)*1000, text)
	}
	if err := errors.Join(w.Flush(), f.Close()); err != nil {
		t.Fatal(err)
	}
}
