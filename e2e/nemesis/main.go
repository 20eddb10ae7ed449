// Command nemesis runs a cluster of real processes under random faults, with the simulator's users and
// checkers.
//
// It runs in its own network, mount and process namespaces. No packet leaves them, and the kernel removes all nodes,
// links and disks when the command exits for any reason. Each node has its own network namespace and tmpfs, and clients
// have a route only to the edges.
//
// The whole run uses one cluster. The run is divided into rounds, which bounds memory use and checking time, and
// reveals a violation within minutes. Each round:
//
//  1. creates an app, and starts users over WebSocket, QUIC and HTTP;
//  2. injects faults one at a time, and waits for a healthy cluster after each repair;
//  3. lets the users read everything, and copies the disks while the storage nodes are paused;
//  4. checks the history and every replica on those disks, and deletes the app.
//
// A pause is the time from the start of a probe's send to its acknowledgement or delivery. If a fault hits all storage
// nodes or the only edge, the pause is measured from the repair. A violation or a pause above -bound fails the run, but
// does not stop it. The run stops at once if a node exits unexpectedly, a probe receives a wrong message, or the
// cluster is stuck for 150 s.
//
// With -edge-kill, the command signs many clients in at one edge and kills that edge. It measures the time until every
// client has received a message that was sent after the kill. Each edge has its own zone, so that no session is
// rebalanced beforehand.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"syscall"
	"time"
)

type options struct {
	binary   string
	duration time.Duration
	seed     uint64
	edges    int
	bound    time.Duration
	kinds    []kind
	edgeKill bool
	sessions int
	schemes  []string
}

func parseOptions(args []string) (o options, err error) {
	flags := flag.NewFlagSet("nemesis", flag.ExitOnError)
	flags.StringVar(&o.binary, "binary", "bin/quorate", "the program to test")
	flags.DurationVar(&o.duration, "duration", 5*time.Minute, "start no new round after this time")
	flags.Uint64Var(&o.seed, "seed", 1, "selects the faults and what the users do")
	flags.IntVar(&o.edges, "edges", 2, "the number of edges; with 0, clients connect to the storage nodes")
	flags.DurationVar(&o.bound, "bound", 10*time.Second, "the longest pause that passes")
	only := flags.String("only", "", "inject only the faults whose names match this regular expression")
	flags.BoolVar(&o.edgeKill, "edge-kill", false, "instead of random faults, kill an edge that has many sessions")
	flags.IntVar(&o.sessions, "sessions", 5000, "the number of sessions for -edge-kill")
	o.schemes = schemes()
	flags.Func("transport", "wss or quic, to run -edge-kill with only one of them", func(scheme string) error {
		if o.schemes = []string{scheme}; !slices.Contains(schemes(), scheme) {
			return errors.New("expected wss or quic")
		}
		return nil
	})
	switch err := flags.Parse(args); {
	case err != nil:
		return o, err
	case flags.NArg() > 0:
		return o, fmt.Errorf("unexpected argument %q", flags.Arg(0))
	case o.edges < 0 || o.edges > maxEdges:
		return o, fmt.Errorf("-edges is %d, expected 0 to %d", o.edges, maxEdges)
	case o.edgeKill && o.edges == 1:
		return o, errors.New("-edge-kill needs a second edge for the sessions to move to")
	case o.duration <= 0 || o.bound <= 0 || o.sessions <= 0:
		return o, errors.New("-duration, -bound and -sessions must be positive")
	}
	o.kinds, err = selectKinds(*only, o.edges)
	return o, err
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "nemesis:", err)
		os.Exit(1) //nolint:forbidigo // this is main
	}
}

// insideVariable marks the process that runs in the new namespaces.
const insideVariable = "NEMESIS_INSIDE"

func run() error {
	o, err := parseOptions(os.Args[1:])
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if os.Getenv(insideVariable) == "" || os.Getpid() != 1 {
		return runInNamespaces(ctx, o.binary)
	}
	dir, err := os.MkdirTemp("", "quorate-nemesis-")
	if err != nil {
		return err
	}
	logf("seed %d, %d storage nodes, %d edges, logs in %s", o.seed, storageNodes, o.edges, dir)
	if err := testCluster(ctx, o, dir); err != nil {
		return fmt.Errorf("FAIL: %w\nthe logs are in %s", err, dir)
	}
	logf("PASS")
	return os.RemoveAll(dir)
}

// runInNamespaces runs this program again as the first process of new namespaces.
func runInNamespaces(ctx context.Context, binary string) error {
	if os.Geteuid() != 0 {
		return errors.New("run it as root: it creates network namespaces and mounts file systems")
	}
	for _, program := range []string{binary, "ip", "nft", "nsenter"} {
		if _, err := exec.LookPath(program); err != nil {
			return err
		}
	}
	cmd := exec.CommandContext(ctx, "/proc/self/exe", os.Args[1:]...)
	// The environment is not inherited: QUORATE_SERVER or a proxy would redirect the commands.
	cmd.Env = []string{insideVariable + "=1", "PATH=" + os.Getenv("PATH"), "TMPDIR=" + os.TempDir()}
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:   syscall.CLONE_NEWNET | syscall.CLONE_NEWPID,
		Unshareflags: syscall.CLONE_NEWNS, // also makes all mounts private
		Pdeathsig:    syscall.SIGKILL,
		Setpgid:      true, // Ctrl-C must not reach the nodes
	}
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(syscall.SIGTERM) }, 10*time.Second
	runtime.LockOSThread() // Pdeathsig fires when the starting thread ends
	return cmd.Run()
}

func testCluster(ctx context.Context, o options, dir string) error {
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	c := newCluster(o.edges, dir, abort)
	defer c.stop()
	test := runRounds
	if o.edgeKill {
		test = runEdgeKill
	}
	err := c.start(ctx, o)
	if err == nil {
		err = test(ctx, c, o)
	}
	return errors.Join(context.Cause(ctx), err)
}

// logf prints a progress line, with a timestamp for matching against the nodes' logs.
func logf(format string, args ...any) {
	fmt.Fprintln(os.Stdout, time.Now().Format("15:04:05.000"), fmt.Sprintf(format, args...))
}
