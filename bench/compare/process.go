package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// stopTimeout bounds how long a process may take to stop; then it is killed.
const stopTimeout = 15 * time.Second

// process is a server or load generator that this program has started. It has its own process group, so Ctrl-C reaches
// only this program, which then stops its children in order.
type process struct {
	name  string
	log   *os.File // receives its stderr, unless the caller redirects that
	cmd   *exec.Cmd
	end   context.CancelFunc
	ended chan struct{}
	err   error // valid once ended is closed
}

// prepare creates a process without starting it. The process gets SIGTERM when ctx is done.
func prepare(ctx context.Context, log, exe string, args ...string) (*process, error) {
	file, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open a log: %w", err)
	}
	ctx, end := context.WithCancel(ctx)
	p := &process{name: filepath.Base(exe), log: file, end: end, ended: make(chan struct{})}
	p.cmd = exec.CommandContext(ctx, exe, args...)
	p.cmd.Stderr = file
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	p.cmd.Cancel = func() error { return p.cmd.Process.Signal(syscall.SIGTERM) }
	p.cmd.WaitDelay = stopTimeout
	return p, nil
}

func (p *process) start() error {
	if err := p.cmd.Start(); err != nil {
		p.end()
		return errors.Join(fmt.Errorf("start %s: %w", p.name, err), p.log.Close())
	}
	go func() {
		defer close(p.ended)
		p.err = errors.Join(p.cmd.Wait(), p.log.Close())
	}()
	return nil
}

// stop stops the process and waits for it to exit.
func (p *process) stop() {
	p.end()
	<-p.ended
}

// pid returns the process id. The process must have been started.
func (p *process) pid() int { return p.cmd.Process.Pid }

// exitError returns the error for a process that has exited unexpectedly.
func (p *process) exitError() error {
	return fmt.Errorf("%s (pid %d) has ended, see %s: %w", p.name, p.pid(), p.log.Name(), p.err)
}

func (p *process) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// await repeats a check until it succeeds, the process exits or the timeout expires.
func (p *process) await(ctx context.Context, timeout time.Duration, check func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for {
		err := check(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return errors.Join(context.Cause(ctx), err)
		case <-p.ended:
			return p.exitError()
		case <-time.After(500 * time.Millisecond):
		}
	}
}

// output runs a short command, and returns what it prints.
func output(cmd *exec.Cmd) (string, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	text, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("run %s: %w: %s", cmd.Path, err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSpace(string(text)), nil
}

// ticks is the number of clock ticks per second in /proc. Linux uses 100 on all machines that Go runs on.
const ticks = 100

// cpuOf returns the total CPU time that the processes have used.
func cpuOf(pids []int) (time.Duration, error) {
	var sum time.Duration
	for _, pid := range pids {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil {
			return 0, fmt.Errorf("read the processor time of %d: %w", pid, err)
		}
		one, err := parseProcStat(string(text))
		if err != nil {
			return 0, fmt.Errorf("read the processor time of %d: %w", pid, err)
		}
		sum += one
	}
	return sum, nil
}

// cpuOfTrees is like cpuOf, but includes all descendants, even those that have exited.
func cpuOfTrees(roots []int) (sum time.Duration, _ error) {
	const parent, firstTime, lastTime = 1, 11, 14 // indexes into the fields after the program's name
	entries, err := os.ReadDir("/proc")
	if err != nil {
		return 0, fmt.Errorf("list the processes: %w", err)
	}
	children, times := map[string][]int{}, map[int][]string{}
	for _, e := range entries {
		pid, err := strconv.Atoi(e.Name())
		if err != nil {
			continue
		}
		text, _ := os.ReadFile(filepath.Join("/proc", e.Name(), "stat")) // the process may have exited
		if f := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:])); len(f) > lastTime {
			children[f[parent]], times[pid] = append(children[f[parent]], pid), f[firstTime:lastTime+1]
		}
	}
	for todo := slices.Clone(roots); len(todo) > 0; todo = append(todo[1:], children[strconv.Itoa(todo[0])]...) {
		if times[todo[0]] == nil {
			return 0, fmt.Errorf("process %d has ended", todo[0])
		}
		one, err := sumTicks(times[todo[0]])
		if err != nil {
			return 0, err
		}
		sum += one
	}
	return sum, nil
}

// parseProcStat returns the sum of user and system time from a /proc/PID/stat. The second field is the program's name
// in parentheses, which may contain any character.
func parseProcStat(text string) (time.Duration, error) {
	end := strings.LastIndexByte(text, ')')
	fields := strings.Fields(text[end+1:])
	const user, system = 11, 12 // fields 14 and 15 in proc(5), indexed from the field after the name
	if end < 0 || len(fields) <= system {
		return 0, fmt.Errorf("%q is no /proc/PID/stat", text)
	}
	return sumTicks(fields[user : system+1])
}

// machineCPU returns the total time that the machine's processors have been busy.
func machineCPU() (time.Duration, error) {
	text, err := os.ReadFile("/proc/stat")
	if err != nil {
		return 0, fmt.Errorf("read the machine's processor time: %w", err)
	}
	return parseMachineStat(string(text))
}

// parseMachineStat returns the sum of user, nice, system, irq, softirq and steal time from /proc/stat. That is all time
// except idle and iowait.
func parseMachineStat(text string) (time.Duration, error) {
	line, _, _ := strings.Cut(text, "\n")
	f := strings.Fields(line)
	if len(f) < 9 || f[0] != "cpu" {
		return 0, fmt.Errorf("%q is no /proc/stat", line)
	}
	return sumTicks([]string{f[1], f[2], f[3], f[6], f[7], f[8]})
}

func sumTicks(fields []string) (time.Duration, error) {
	var sum time.Duration
	for _, f := range fields {
		n, err := strconv.ParseInt(f, 10, 64)
		if err != nil {
			return 0, fmt.Errorf("read processor time: %w", err)
		}
		sum += time.Duration(n) * time.Second / ticks
	}
	return sum, nil
}

// loopback is the only address on which the servers listen.
const loopback = "127.0.0.1"

// freePorts returns n ports that are currently free.
func freePorts(ctx context.Context, n int) ([]int, error) {
	var ports []int
	var lc net.ListenConfig
	for range n {
		l, err := lc.Listen(ctx, "tcp", loopback+":0")
		if err != nil {
			return nil, fmt.Errorf("find a free port: %w", err)
		}
		defer func() { _ = l.Close() }() // keep it open until all are found, so that the ports differ
		ports = append(ports, l.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}

// freeBlock returns the first of size consecutive free ports. They are below the kernel's ephemeral port range.
func freeBlock(ctx context.Context, size int) (int, error) {
	const lowest, highest = 20_000, 32_000
	for first := lowest + os.Getpid()%5_000; first+size < highest; first += size {
		if blockFree(ctx, first, size) {
			return first, nil
		}
	}
	return 0, fmt.Errorf("find %d free ports in a row: there are none", size)
}

func blockFree(ctx context.Context, first, size int) bool {
	var lc net.ListenConfig
	for port := first; port < first+size; port++ {
		address := net.JoinHostPort(loopback, strconv.Itoa(port))
		l, err := lc.Listen(ctx, "tcp", address)
		if err != nil {
			return false
		}
		_ = l.Close()
		u, err := lc.ListenPacket(ctx, "udp", address)
		if err != nil {
			return false
		}
		_ = u.Close()
	}
	return true
}
