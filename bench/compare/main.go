package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code) //nolint:forbidigo // this is main
}

// command is a subcommand of this program.
type command func(ctx context.Context, args []string, out, progress io.Writer) error

const usage = `compare nats         measure Quorate and NATS JetStream in turn
compare nats-load    the load on NATS, as "compare nats" starts it
compare chat         measure a whole chat on Quorate and on ejabberd
compare bench-chat   run "quorate bench chat" on a cluster whose data set is kept
compare performance  measure what docs/performance.md tells, and write it

Every command takes -h.
`

// run runs a subcommand and returns the exit code: 0 for success, 1 for a failure, 2 for a usage error.
func run(ctx context.Context, args []string, out, progress io.Writer) int {
	commands := map[string]command{"nats": compareNATS, "nats-load": natsLoad, "chat": compareChat, "bench-chat": benchChat, "performance": performance}
	if len(args) == 0 || commands[args[0]] == nil {
		fmt.Fprint(progress, usage)
		return 2
	}
	err := commands[args[0]](ctx, args[1:], out, progress)
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
		return 0
	case errors.Is(err, errUsage):
		fmt.Fprintln(progress, "compare:", err)
		return 2
	default:
		fmt.Fprintln(progress, "compare:", err)
		return 1
	}
}

// errUsage is wrapped by errors in the command line.
var errUsage = errors.New("misused")

// parse parses a command's flags. It leaves any remaining arguments to the caller.
func parse(flags *flag.FlagSet, args []string, progress io.Writer) error {
	flags.SetOutput(progress)
	if err := flags.Parse(args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return err
		}
		return fmt.Errorf("%w: %w", errUsage, err)
	}
	return nil
}

// progressf writes a timestamped progress line.
func progressf(progress io.Writer, format string, args ...any) {
	fmt.Fprintf(progress, "%s  %s\n", time.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}
