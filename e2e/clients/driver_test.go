//go:build e2e

package clients

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// command is an operation for one of a driver's clients. goClient.do shows what each Op means.
type command struct {
	ID           int                 `json:"id"`
	Client       string              `json:"client"` // also its device
	Op           string              `json:"op"`
	Login        *login              `json:"login,omitempty"`
	Conversation wire.ConversationID `json:"conversation"`
	Message      wire.MessageID      `json:"message"` // for send and open: the root of a thread
	Text         string              `json:"text"`
	Texts        []string            `json:"texts,omitempty"`
	Users        []wire.UserID       `json:"users,omitempty"`
	Size         int                 `json:"size"`
	Strong       bool                `json:"strong"`
}

// login says how a client connects.
type login struct {
	Server      string      `json:"server"`
	App         wire.AppID  `json:"app"`
	Key         string      `json:"key"`
	User        wire.UserID `json:"user"`
	Expected    wire.UserID `json:"expected"`  // the option "user"
	LaterUser   wire.UserID `json:"laterUser"` // of the tokens after the first; default: User
	Tag         string      `json:"tag"`
	LifeSeconds int         `json:"lifeSeconds"`     // of its first token; later ones last an hour
	Store       string      `json:"store,omitempty"` // Kotlin only: a directory
	Offline     bool        `json:"offline"`         // Kotlin only: it never connects
}

// reply answers the command with its ID. Commands run concurrently.
type reply struct {
	ID       int
	Error    string // the code; Text has the message
	Text     string
	Node     wire.NodeID
	Tokens   int // how many the client has fetched
	Messages []message
	More     bool
	Last     wire.Offset
	LastSeq  wire.Seq
	Entry    history.Entry
	Chats    []string // "conversation unread"
	Titles   []string // of the chats
	Resets   int      // how many the chat list has had
	Stale    bool     // the chat list is not current; Go has no such state
	Gap      bool
}

type message struct {
	history.Message
	Reactions []string // "emoji count own"
	Replies   int
	Streaming bool
}

type driver interface {
	do(ctx context.Context, c command) reply
}

// process is a driver in another process.
type process struct {
	cmd   *exec.Cmd
	ended chan struct{}
	err   error // why its output has ended

	waiting sync.Map // of chan reply, by command id
	mu      sync.Mutex
	input   *json.Encoder
	lastID  int
}

func startProcess(t *testing.T, name string, args ...string) *process {
	t.Helper()
	p := &process{cmd: exec.Command(name, args...), ended: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), "LC_ALL=C.UTF-8") // a JVM encodes file names by the locale
	p.cmd.Stderr = os.Stderr
	in, err := p.cmd.StdinPipe()
	must(t, err)
	out, err := p.cmd.StdoutPipe()
	must(t, err)
	must(t, p.cmd.Start())
	p.input = json.NewEncoder(in)
	go func() {
		defer close(p.ended)
		for lines := json.NewDecoder(out); ; {
			var r reply
			if p.err = lines.Decode(&r); p.err != nil {
				return
			}
			if to, ok := p.waiting.LoadAndDelete(r.ID); ok {
				to.(chan reply) <- r
			}
		}
	}()
	t.Cleanup(p.kill)
	return p
}

func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	<-p.ended
	_ = p.cmd.Wait()
}

func (p *process) do(ctx context.Context, c command) reply {
	answer := make(chan reply, 1)
	p.mu.Lock()
	p.lastID++
	c.ID = p.lastID
	p.waiting.Store(c.ID, answer)
	_ = p.input.Encode(c) // it fails only if the process has ended
	p.mu.Unlock()
	select {
	case r := <-answer:
		return r
	case <-p.ended:
		return reply{Error: "driver", Text: fmt.Sprint("read its output: ", p.err)}
	case <-ctx.Done():
		return reply{Error: "driver", Text: ctx.Err().Error()}
	}
}

const (
	esbuild         = "../../web/node_modules/.bin/esbuild"
	kotlinClassPath = "../../kotlin/target/classpath"
)

func startTypeScript(t *testing.T) *process {
	t.Helper()
	bundle := filepath.Join(t.TempDir(), "driver.cjs")
	out, err := exec.Command(esbuild, "../../web/test/scenario-driver.ts", "--bundle", "--platform=node", "--target=node20",
		"--alias:@quorate/client=../../web/client/src/index.ts", "--outfile="+bundle).CombinedOutput()
	if err != nil {
		t.Fatalf("bundle the driver: %v\n%s", err, out)
	}
	return startProcess(t, "node", bundle)
}

func startKotlin(t *testing.T, jvmFlags ...string) *process {
	t.Helper()
	classPath, err := os.ReadFile(kotlinClassPath)
	must(t, err)
	jvmFlags = append(jvmFlags, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", string(classPath))
	return startProcess(t, "java", append(jvmFlags, "quorate.client.ScenarioDriverKt")...)
}

// isBuilt reports whether a language's file exists. If not, it adds a skipped test, or with ALL=1 a failed one.
func isBuilt(t *testing.T, language, file string) bool {
	t.Helper()
	_, err := os.Stat(file)
	if err != nil {
		t.Run(language, func(t *testing.T) {
			if os.Getenv("ALL") == "1" {
				t.Fatal(err)
			}
			t.Skipf(`%v: "make clients" builds it`, err)
		})
	}
	return err == nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
