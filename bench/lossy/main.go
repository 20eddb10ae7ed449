//go:build linux

// Command lossy compares QUIC with WebSocket over TLS, between two test hosts whose link delays and drops packets. Each
// host is a network namespace, so the command needs no privileges and no packet leaves the machine. It prints one JSON
// object.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// insideVariable is set once the program runs in its own namespaces.
const insideVariable = "QUORATE_LOSSY_INSIDE"

// options holds the command-line flags.
type options struct {
	quorate, dir      string
	delay, duration   time.Duration
	loss              float64
	sessions, changes int
}

func main() {
	var o options
	flag.StringVar(&o.quorate, "quorate", "bin/compare/quorate", "the quorate program")
	flag.StringVar(&o.dir, "dir", os.TempDir(), "where the cluster keeps its data while it runs")
	flag.DurationVar(&o.delay, "delay", 50*time.Millisecond, "of each packet, in each direction")
	flag.Float64Var(&o.loss, "loss", 0.02, "the share of packets that are dropped, in each direction")
	flag.DurationVar(&o.duration, "duration", 20*time.Second, "of the steady load")
	flag.IntVar(&o.sessions, "sessions", 50, "for each transport")
	flag.IntVar(&o.changes, "changes", 3, "how often the clients' address changes")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "lossy:", err)
		os.Exit(1) //nolint:forbidigo // this is main
	}
}

func (o *options) run(ctx context.Context) (err error) {
	if flag.NArg() > 0 || o.delay < 0 || o.loss < 0 || o.loss > 0.5 || o.duration < time.Second || o.sessions < 1 || o.changes < 1 || o.changes > maxChanges {
		return fmt.Errorf("expected only flags, a loss of 0 to 0.5, at least a second and a session, and 1 to %d changes", maxChanges)
	}
	if os.Getenv(insideVariable) == "" {
		return restartInNamespaces(ctx)
	}
	dir, err := os.MkdirTemp(o.dir, "lossy-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	server, err := startServerHost(ctx, o.quorate, dir)
	if err != nil {
		return fmt.Errorf("start the servers' host: %w", err)
	}
	defer server.stop()
	device, err := openDevice(clientAddress(0), loopback())
	if err != nil {
		return fmt.Errorf("set up the clients' host: %w", err)
	}
	defer connect(device, server.device, o.delay, o.loss)()
	r, err := o.measure(ctx, server, func(n int) error { return setAddress(clientAddress(n), loopback()) })
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(r)
}

// restartInNamespaces runs this program as the root of a new user namespace, in an empty network.
func restartInNamespaces(ctx context.Context) error {
	cmd := command(ctx, "/proc/self/exe", os.Args[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), insideVariable+"=1"), os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("run in a user and network namespace: %w", err)
	}
	return nil
}
