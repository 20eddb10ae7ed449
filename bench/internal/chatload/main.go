// Command chatload offers the same open-loop load of direct chats to Quorate or to an XMPP server.
// bench/compare runs it, chooses the rates, and measures the servers from outside.
//
// It connects the users, creates their chats, and prints the workload. Then it runs one trial for each
// rate on its standard input. A trial prints "start" and "end" around the measured time, and then its
// result. Each line of the output is a JSON value.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"time"
)

// Limits that bound the memory of a trial.
const (
	maxUsers    = 100_000
	maxMessages = 2_000_000
)

type options struct {
	driver, servers, app string
	users                int
	warmup, duration     time.Duration
}

func main() {
	var o options
	flag.StringVar(&o.driver, "driver", "", "quorate or xmpp")
	flag.StringVar(&o.servers, "servers", "", "comma-separated addresses; user u connects to number u mod n")
	flag.StringVar(&o.app, "app", "", "the id of the Quorate app, whose key is in QUORATE_KEY")
	flag.IntVar(&o.users, "users", 6000, "connected users")
	flag.DurationVar(&o.warmup, "warmup", 10*time.Second, "unmeasured load before each trial, so that deferred work is counted")
	flag.DurationVar(&o.duration, "duration", 12*time.Second, "measured load of each trial")
	flag.Parse()
	debug.SetGCPercent(400) // the generator shares the cores with the servers
	if err := o.run(context.Background(), os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "chatload:", err)
		os.Exit(1) //nolint:forbidigo // this is main
	}
}

// run sets up the workload and runs the trials. Its connections and their goroutines live until the process exits.
func (o *options) run(ctx context.Context, rates io.Reader, out io.Writer) error {
	if o.servers == "" || o.users <= 2*chatsPerUser || o.users > maxUsers || o.warmup < 0 || o.duration < time.Second {
		return fmt.Errorf("expected -servers, %d to %d -users, no negative -warmup and a -duration of at least 1s", 2*chatsPerUser+1, maxUsers)
	}
	w := newWorkload(o.users)
	d, err := o.setUp(ctx, w)
	if err != nil {
		return err
	}
	emit := json.NewEncoder(out).Encode
	err = emit(map[string]any{"users": o.users, "chats": o.users * chatsPerUser, "warmup_s": o.warmup.Seconds(), "seconds": o.duration.Seconds()})
	for lines := bufio.NewScanner(rates); err == nil && lines.Scan(); {
		rate, invalid := strconv.Atoi(lines.Text())
		if invalid != nil || rate < 1 || float64(rate)*(o.warmup+o.duration).Seconds() > maxMessages {
			return fmt.Errorf("the rate %q is not a positive number that gives at most %d messages", lines.Text(), maxMessages)
		}
		err = trial{rate: rate, warmup: o.warmup, duration: o.duration}.run(ctx, w, d.send, emit)
	}
	return err
}

func (o *options) setUp(ctx context.Context, w *workload) (driver, error) {
	servers := strings.Split(o.servers, ",")
	switch o.driver {
	case "quorate":
		d := newQuorate(w, servers, o.app, os.Getenv("QUORATE_KEY"))
		return d, setUp(ctx, w, d, 512, 12*time.Second)
	case "xmpp":
		d := &xmpp{load: w, servers: servers, users: make([]xmppUser, w.users)}
		return d, setUp(ctx, w, d, 128, 2*time.Second)
	default:
		return nil, fmt.Errorf("unknown -driver %q, expected quorate or xmpp", o.driver)
	}
}
