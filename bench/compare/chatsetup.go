package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// chatServer is a running system that chatload has a driver for.
type chatServer interface {
	servers() []int // process ids; their descendants count too
	driver() (args, env []string)
	counters(ctx context.Context) (counters, error)
	stop()
}

// chatSetup is a server and a load generator whose users are connected to it.
type chatSetup struct {
	dir    string
	server chatServer
	load   *process
	rates  io.Writer
	events *json.Decoder
}

// open starts the server and the load generator. The caller must call close, even on error.
func (s *chatSetup) open(ctx context.Context, c *chatComparison, sys *chatSystem, workload *chatWorkload) (err error) {
	if s.dir, err = scratch(c.dir, "compare-chat-"); err != nil {
		return err
	}
	server, err := sys.start(ctx, s.dir)
	if err != nil {
		return err
	}
	s.server = server
	args, env := server.driver()
	args = append(args, "-users", fmt.Sprint(c.users), "-warmup", c.warmup.String(), "-duration", c.duration.String())
	p, err := prepare(ctx, filepath.Join(s.dir, "load.log"), c.load, args...)
	if err != nil {
		return err
	}
	p.cmd.Env = append(os.Environ(), env...)
	in, errIn := p.cmd.StdinPipe()
	out, errOut := p.cmd.StdoutPipe()
	if err := errors.Join(errIn, errOut); err != nil {
		return fmt.Errorf("make a pipe: %w", err)
	}
	if err := p.start(); err != nil {
		return err
	}
	s.load, s.rates, s.events = p, in, json.NewDecoder(out)
	return s.read(workload)
}

// close stops both processes. It returns err, the error of the caller's work, joined with any cleanup error.
func (s *chatSetup) close(ctx context.Context, err error) error {
	if s.load != nil {
		s.load.stop()
	}
	if s.server != nil {
		s.server.stop()
	}
	defer syscall.Sync() // unwritten data must not slow the next system
	return cleanUpScratch(ctx, s.dir, err)
}

func (s *chatSetup) read(event any) error {
	if err := s.events.Decode(event); err != nil {
		return fmt.Errorf("read from the load generator: %w; %s ends with: %s", err, s.load.log.Name(), lastLine(s.load.log.Name()))
	}
	return nil
}

// chatUsage is the cumulative resource usage at one point in time.
type chatUsage struct {
	counters

	at                     time.Time
	servers, load, machine time.Duration
}

// awaitUsage returns the usage at the load generator's next event.
func (s *chatSetup) awaitUsage(ctx context.Context) (u chatUsage, _ error) {
	if err := s.read(new(string)); err != nil {
		return u, err
	}
	var errs [4]error
	u.at = time.Now()
	u.servers, errs[0] = cpuOfTrees(s.server.servers())
	u.load, errs[1] = cpuOf([]int{s.load.pid()})
	u.machine, errs[2] = machineCPU()
	u.counters, errs[3] = s.server.counters(ctx)
	return u, errors.Join(errs[:]...)
}

func (s *chatSetup) try(ctx context.Context, rate int) (t trial, _ error) {
	fmt.Fprintln(s.rates, rate) // if the process has exited, the next read reports why
	before, err := s.awaitUsage(ctx)
	if err != nil {
		return t, err
	}
	after, err := s.awaitUsage(ctx)
	if err != nil {
		return t, err
	}
	if err := s.read(&t); err != nil {
		return t, err
	}
	seconds := after.at.Sub(before.at).Seconds()
	messages := max(t.Delivered*seconds, 1)
	servers, generator := after.servers-before.servers, after.load-before.load
	t.ServerCPU, t.LoadCores = float64(servers.Microseconds())/messages, generator.Seconds()/seconds
	t.Others = max(0, after.machine-before.machine-servers-generator).Seconds() / seconds
	t.Queries, t.PeerMessages = (after.queries-before.queries)/messages, (after.peerMessages-before.peerMessages)/messages
	t.Syncs, t.Allocated = (after.syncs-before.syncs)/messages, (after.allocated-before.allocated)/messages
	if t.sustained(1000) || t.Stuck {
		return t, nil
	}
	return t, awaitIdle(ctx, s.server.servers(), time.Second, 15*time.Second)
}
