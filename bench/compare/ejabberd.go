package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

//go:embed ejabberd.yml
var ejabberdConfig []byte

// The ports can be fixed, because the comparison runs in a new network namespace.
const (
	postgresPort = "27432"
	xmppAddress  = loopback + ":27222"
)

// usersSQL creates the accounts. Each user's roster lists their ten chat partners.
const usersSQL = `insert into users (username, password) select 'u' || u, 'bench' from generate_series(0, %[1]d - 1) u;
insert into rosterusers (username, jid, nick, subscription, ask, askmessage, server, subscribe, type)
select 'u' || u, 'u' || (u + k + %[1]d) %% %[1]d || '@localhost', '', 'B', 'N', '', 'N', '', 'item'
from generate_series(0, %[1]d - 1) u, generate_series(-5, 5) k where k <> 0; analyze`

// ejabberdSystem is Debian's ejabberd, with its archive in Debian's PostgreSQL.
type ejabberdSystem struct {
	postgres, erlangLibs string // directories
	release, packages    string
	users                int
}

func findEjabberd(ctx context.Context, users int) (*ejabberdSystem, error) {
	packages, err := output(exec.CommandContext(ctx, "dpkg-query", "-W", "ejabberd", "erlang-p1-pgsql", "postgresql"))
	postgres, _ := filepath.Glob("/usr/lib/postgresql/*/bin/postgres") // the patterns are valid
	libs, _ := filepath.Glob("/usr/lib/*/ejabberd-*")
	if err != nil || len(postgres) == 0 || len(libs) == 0 {
		return nil, errors.Join(errors.New("install Debian's ejabberd, erlang-p1-pgsql and postgresql"), err)
	}
	return &ejabberdSystem{
		postgres: filepath.Dir(slices.Max(postgres)), erlangLibs: filepath.Dir(libs[0]), users: users,
		release: strings.Split(filepath.Base(libs[0]), "-")[1], packages: strings.Join(strings.Fields(packages), " "),
	}, nil
}

type runningEjabberd struct {
	*ejabberdSystem

	dir       string
	processes []*process
}

// start starts PostgreSQL and ejabberd. It refuses to run on a network that reaches other hosts, because the database
// has no password and the users' password is public.
func (s *ejabberdSystem) start(ctx context.Context, dir string) (chatServer, error) {
	links, err := net.Interfaces()
	if err != nil {
		return nil, fmt.Errorf("list the network interfaces: %w", err)
	}
	if slices.ContainsFunc(links, func(l net.Interface) bool { return l.Flags&(net.FlagUp|net.FlagLoopback) == net.FlagUp }) {
		return nil, errors.New("ejabberd runs only in a network namespace with nothing but loopback: leave out -isolated")
	}
	r := &runningEjabberd{ejabberdSystem: s, dir: dir}
	if err = r.startPostgres(ctx); err == nil {
		err = r.startEjabberd(ctx)
	}
	if err != nil {
		r.stop()
		return nil, err
	}
	return r, nil
}

func (r *runningEjabberd) startPostgres(ctx context.Context) error {
	asPostgres := func(program string, args ...string) []string {
		user := []string{"--reuid", "postgres", "--regid", "postgres", "--clear-groups"}
		return slices.Concat(user, []string{filepath.Join(r.postgres, program), "-D", filepath.Join(r.dir, "pg")}, args)
	}
	if err := r.run(ctx, "chown", "postgres", r.dir); err != nil {
		return err
	}
	if err := r.run(ctx, "setpriv", asPostgres("initdb", "-A", "trust", "-E", "UTF8", "--locale", "C", "--no-sync")...); err != nil {
		return err
	}
	p, err := r.spawn(ctx, "postgres.log", "setpriv", asPostgres("postgres", "-h", loopback, "-p", postgresPort, "-k", "",
		"-c", "fsync=on", "-c", "synchronous_commit=on", "-c", "shared_buffers=512MB", "-c", "max_wal_size=4GB")...)
	if err != nil {
		return err
	}
	if err := p.await(ctx, time.Minute, func(ctx context.Context) error { return r.sql(ctx, "-c", "select 1") }); err != nil {
		return err
	}
	return r.sql(ctx, "-1", "-f", "/usr/share/ejabberd/sql/pg.sql", "-c", fmt.Sprintf(usersSQL, r.users))
}

// startEjabberd starts ejabberd with Erlang distribution and DNS turned off.
func (r *runningEjabberd) startEjabberd(ctx context.Context) error {
	config, inetrc := filepath.Join(r.dir, "ejabberd.yml"), filepath.Join(r.dir, "inetrc")
	hosts := []byte("{lookup,[file]}.\n{host,{127,0,0,1},[\"localhost\"]}.\n")
	if err := errors.Join(os.WriteFile(config, ejabberdConfig, 0o600), os.WriteFile(inetrc, hosts, 0o600)); err != nil {
		return fmt.Errorf("configure ejabberd: %w", err)
	}
	// Idle Erlang schedulers must not busy-wait. That would count as CPU time, and take CPU from PostgreSQL.
	p, err := r.spawn(ctx, "ejabberd.log", "env", "HOME="+r.dir, "XDG_CONFIG_HOME="+r.dir, "ERL_LIBS="+r.erlangLibs, "ERL_INETRC="+inetrc,
		"ERL_CRASH_DUMP_BYTES=0", "EJABBERD_CONFIG_PATH="+config, "EJABBERD_LOG_PATH="+filepath.Join(r.dir, "server.log"),
		"erl", "+sbwt", "none", "+sbwtdcpu", "none", "+sbwtdio", "none", "-noinput",
		"-mnesia", "dir", strconv.Quote(filepath.Join(r.dir, "mnesia")), "-s", "ejabberd")
	if err != nil {
		return err
	}
	return p.await(ctx, time.Minute, func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", xmppAddress)
		if err != nil {
			return err
		}
		return conn.Close()
	})
}

func (r *runningEjabberd) sql(ctx context.Context, args ...string) error {
	connection := []string{"-h", loopback, "-p", postgresPort, "-U", "postgres", "-qX", "-v", "ON_ERROR_STOP=1"}
	return r.run(ctx, filepath.Join(r.postgres, "psql"), append(connection, args...)...)
}

func (r *runningEjabberd) run(ctx context.Context, exe string, args ...string) error {
	cmd := exec.CommandContext(ctx, exe, args...)
	cmd.Dir = r.dir
	_, err := output(cmd)
	return err
}

// spawn starts a process that ignores the cancellation of ctx. Only stop ends it, because PostgreSQL must outlive its
// clients.
func (r *runningEjabberd) spawn(ctx context.Context, log, exe string, args ...string) (*process, error) {
	p, err := prepare(context.WithoutCancel(ctx), filepath.Join(r.dir, log), exe, args...)
	if err != nil {
		return nil, err
	}
	p.cmd.Dir, p.cmd.Stdout = r.dir, p.log
	if err := p.start(); err != nil {
		return nil, err
	}
	r.processes = append(r.processes, p)
	return p, nil
}

func (r *runningEjabberd) servers() (pids []int) {
	for _, p := range r.processes {
		pids = append(pids, p.pid())
	}
	return pids
}

func (*runningEjabberd) driver() (args, env []string) {
	return []string{"-driver", "xmpp", "-servers", xmppAddress}, nil
}

func (*runningEjabberd) counters(context.Context) (counters, error) { return counters{}, nil }

func (r *runningEjabberd) stop() {
	for _, p := range slices.Backward(r.processes) {
		p.stop()
	}
}
