package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
)

const (
	// scratch is a private tmpfs for files that must disappear with the run. "ip netns" also writes there.
	scratch = "/run"
	// program is a private copy of the binary, so that a rebuild during the run cannot replace it.
	program   = scratch + "/quorate"
	diskBytes = 2 << 30
)

// machine is one node's network namespace, disk and process. One goroutine uses it.
type machine struct {
	name, host string
	log        string
	crashed    func(error) // called if the process exits without a call to kill

	process *os.Process
	killed  atomic.Bool
	ended   chan struct{}
}

func (m *machine) dir() string     { return scratch + "/" + m.name }
func (m *machine) address() string { return m.host + ":7400" }

// create mounts the disk, and connects the machine to the bridge.
func (m *machine) create(ctx context.Context) error {
	if err := os.Mkdir(m.dir(), 0o700); err != nil {
		return err
	}
	if err := syscall.Mount("tmpfs", m.dir(), "tmpfs", 0, fmt.Sprint("mode=700,size=", uint64(diskBytes))); err != nil {
		return fmt.Errorf("mount the disk of %s: %w", m.name, err)
	}
	return ip(ctx,
		"netns add "+m.name,
		"link add "+m.name+" type veth peer name eth0 netns "+m.name,
		"link set "+m.name+" master br0 up",
		"-n "+m.name+" address add "+m.host+"/16 dev eth0",
		"-n "+m.name+" link set eth0 up",
		"-n "+m.name+" link set lo up")
}

func ip(ctx context.Context, commands ...string) error {
	for _, args := range commands {
		if _, err := output(exec.CommandContext(ctx, "ip", strings.Fields(args)...)); err != nil {
			return err
		}
	}
	return nil
}

// output runs a command. Its error includes what the command printed to stderr.
func output(cmd *exec.Cmd) ([]byte, error) {
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return out, fmt.Errorf("%s: %w: %s", cmd, err, strings.TrimSpace(stderr.String()))
	}
	return out, nil
}

// command returns a command that runs in the machine's network namespace.
func (m *machine) command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "nsenter", append([]string{"--net=/run/netns/" + m.name, name}, args...)...)
	cmd.Env = append(os.Environ(), "HOME="+scratch, "QUORATE_PROFILE="+m.dir()+"/profile.json")
	return cmd
}

// serve starts the node, which runs until kill.
func (m *machine) serve(ctx context.Context, flags ...string) error {
	log, err := os.OpenFile(m.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := m.command(context.WithoutCancel(ctx), program, append([]string{"serve", "--dir", m.dir()}, flags...)...)
	cmd.Stderr = log
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start %s: %w", m.name, err)
	}
	m.process, m.ended = cmd.Process, make(chan struct{})
	m.killed.Store(false)
	go func() {
		defer close(m.ended)
		if _ = cmd.Wait(); !m.killed.Load() { // any exit status is a failure
			m.crashed(fmt.Errorf("%s ended by itself (%v): see %s", m.name, cmd.ProcessState, m.log))
		}
	}()
	return nil
}

func (m *machine) kill() {
	if m.process != nil {
		m.killed.Store(true)
		_ = m.process.Kill() // it may have ended already
		<-m.ended
	}
}

// pause stops the node with SIGSTOP, and waits until all its threads have stopped.
func (m *machine) pause() error {
	if err := m.process.Signal(syscall.SIGSTOP); err != nil {
		return err
	}
	for {
		if _, err := syscall.Wait4(m.process.Pid, nil, syscall.WUNTRACED, nil); !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}

func (m *machine) resume() error { return m.process.Signal(syscall.SIGCONT) }

// dropFrom silently drops packets from the given machines. It replaces the rules of any earlier call.
func (m *machine) dropFrom(ctx context.Context, sources ...*machine) error {
	rules := []string{"add table ip cut", "flush table ip cut", "add chain ip cut in { type filter hook input priority 0; }"}
	for _, source := range sources {
		rules = append(rules, "add rule ip cut in ip saddr "+source.host+" drop")
	}
	_, err := output(m.command(ctx, "nft", strings.Join(rules, "; ")))
	return err
}

// fillDisk shrinks the disk until the given number of bytes is free. Unlike writing a large file to tmpfs, this uses no
// memory.
func (m *machine) fillDisk(free uint64) error {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(m.dir(), &fs); err != nil {
		return fmt.Errorf("measure the disk of %s: %w", m.name, err)
	}
	return m.resizeDisk((fs.Blocks-fs.Bfree)*uint64(fs.Bsize) + free)
}

func (m *machine) resizeDisk(size uint64) error {
	if err := syscall.Mount("", m.dir(), "", syscall.MS_REMOUNT, fmt.Sprint("size=", size)); err != nil {
		return fmt.Errorf("resize the disk of %s: %w", m.name, err)
	}
	return nil
}
