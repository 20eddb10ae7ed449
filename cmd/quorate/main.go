// Command quorate runs the nodes of a Quorate cluster and is the tool of its
// operators and developers.
//
// Results go to stdout, sentences to stderr. The exit code is 0 when it is
// done, 1 when it failed and 2 when it was called wrongly. Everything that
// prints results prints one JSON object a line with --json.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"unicode/utf8"

	"github.com/alecthomas/kong"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// env is what a command works with beside its flags.
type env struct {
	stdin  io.Reader
	stdout io.Writer
	stderr io.Writer
}

// say prints a sentence for people.
func (e *env) say(format string, args ...any) {
	fmt.Fprintln(e.stderr, safe(fmt.Sprintf(format, args...), "\n\t"))
}

// cli is the command line: a command is a field.
type cli struct {
	operating
	App          appCmd          `cmd:"" help:"Manage apps: settings, keys, dead letters, moderation and import."`
	User         userCmd         `cmd:"" help:"Inspect, ban, kick, export and erase users."`
	Mail         mailCmd         `cmd:"" help:"Test the app's SMTP settings."`
	Push         pushCmd         `cmd:"" help:"Set up and test push notifications."`
	Conversation conversationCmd `cmd:"" help:"Create, inspect, change and delete conversations."`
	Message      messageCmd      `cmd:"" help:"Send, list and follow messages."`
	Leancloud    leancloudCmd    `cmd:"" help:"Export an app from LeanCloud."`
	Bench        benchCmd        `cmd:"" help:"Benchmark a cluster."`
	Profile      profileCmd      `cmd:"" help:"Show or save the default servers, app and keys."`
	Completion   completionCmd   `cmd:"" help:"Print a shell completion script."`
	Version      versionCmd      `cmd:"" help:"Print the version."`
	Help         helpCmd         `cmd:"" help:"Show help for a command, like --help."`
	Complete     completeCmd     `cmd:"" hidden:""`

	PrintVersion versionFlag `name:"version" help:"Print the version."`
}

// operating are the commands of those who run a cluster.
type operating struct {
	Dev     devCmd     `cmd:"" help:"Run a development cluster on this machine."`
	Up      upCmd      `cmd:"" help:"Set up and start a production node, with a public certificate."`
	Serve   serveCmd   `cmd:"" help:"Run one node."`
	Cluster clusterCmd `cmd:"" help:"Create, inspect and maintain a cluster."`
	Node    nodeCmd    `cmd:"" help:"List, drain, remove and replace nodes."`
	Shard   shardCmd   `cmd:"" help:"List, split, merge and move shards."`
	Backup  backupCmd  `cmd:"" help:"Create, verify and restore backups."`
	Doctor  doctorCmd  `cmd:"" help:"Diagnose a cluster and suggest fixes."`
	Cert    certCmd    `cmd:"" help:"Issue and inspect certificates."`
	Store   storeCmd   `cmd:"" help:"Inspect the data directory of a stopped node."`

	Console  consoleCmd  `cmd:"" help:"Print a link that signs in to the console."`
	Operator operatorCmd `cmd:"" help:"Manage the named keys of operators."`
	Audit    auditCmd    `cmd:"" help:"Show who changed what, and who read messages."`
}

const (
	exitDone    = 0
	exitFailed  = 1
	exitMisused = 2
)

// run is main without the process around it, so that tests can call it.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) (code int) {
	e := &env{stdin: os.Stdin, stdout: terminal{stdout}, stderr: stderr}
	for _, arg := range args {
		if !utf8.ValidString(arg) { // kong would put U+FFFD into names and files' paths
			e.say("quorate: %q is not UTF-8: is the terminal set to another encoding?", arg)
			return exitMisused
		}
	}
	var c cli
	exit := -1
	args = asFlags(args)
	parser, err := newParser(&c, onlyCommand(args[0]),
		kong.Writers(stdout, stderr), kong.Exit(func(code int) { exit = code }),
		kong.BindTo(ctx, (*context.Context)(nil)), kong.Bind(e))
	if err != nil {
		e.say("quorate: %v", err)
		return exitFailed
	}
	parsed, err := parser.Parse(args)
	if exit >= 0 { // help or the version was asked for and printed
		return exit
	}
	if err != nil {
		e.say("quorate: %v", suggestCommand(err))
		if strings.Contains(err.Error(), "unknown flag -") && !strings.Contains(err.Error(), "unknown flag --") {
			e.say(`To pass an argument that begins with "-", put it last, after "--".`)
		}
		e.say(`Run "%s --help" for usage.`, meant(err))
		return exitMisused
	}
	err = parsed.Run()
	switch {
	case err == nil:
		return exitDone
	case errors.As(err, new(*misuseError)):
		e.say("quorate: %v", err)
		return exitMisused
	case errors.Is(err, errEnded):
		return exitDone
	default:
		e.say("quorate: %s", plain(err))
		if text := cmp.Or(staleProfileHint(err), hint(err)); text != "" {
			e.say("%s", text)
		}
		return exitFailed
	}
}

// errEnded is returned by a command that a person ends with Ctrl-C, because it
// has no end of its own.
var errEnded = errors.New("ended")

// misuseError says that a command was called wrongly.
type misuseError struct{ text string }

func (e *misuseError) Error() string { return e.text }

func misused(format string, args ...any) error {
	return &misuseError{fmt.Sprintf(format, args...)}
}

// meant returns the command that somebody called wrongly.
func meant(err error) string {
	if wrong, ok := errors.AsType[*kong.ParseError](err); ok {
		if n := wrong.Context.Selected(); n != nil {
			return usualPath(n)
		}
	}
	return "quorate"
}
