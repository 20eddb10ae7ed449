package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// suiteRun runs the suite. It collects the reports of each commit in a directory of their own, so
// that the published ones stay consistent, and the tree clean, until all steps are measured.
type suiteRun struct {
	*comparison // with NATS; its program, directory and duration are also those of the other steps

	to, doc                string
	baseline, baselineName string
	chatProfile            string
	only                   *regexp.Regexp
	again, partial, soak   bool
	commit                 string
	book                   *book
}

func performance(ctx context.Context, args []string, out, progress io.Writer) (err error) {
	flags := flag.NewFlagSet("performance", flag.ContinueOnError)
	s := &suiteRun{comparison: newComparison(flags, progress)}
	flags.StringVar(&s.to, "to", "docs/performance", "directory for figures and plots")
	flags.StringVar(&s.doc, "doc", "docs/performance.md", "the document that is made of them")
	only := flags.String("only", ".", "measure only the steps whose name this expression matches")
	flags.BoolVar(&s.again, "again", false, "also measure steps that have a report of this commit")
	flags.BoolVar(&s.partial, "partial", false, "write the document without the steps that have no report of this commit")
	flags.BoolVar(&s.soak, "soak", false, "also run the chat for an hour, and fail if memory still grows at its end")
	chatRate := flags.Uint("chat-rate", 0, "messages a second in that hour; 0: half of the highest rate that the search found")
	flags.StringVar(&s.chatProfile, "chat-profile", "", "the profile of a running cluster for the chat; empty: the cluster in DIR/chat")
	flags.DurationVar(&s.base.duration, "duration", 8*time.Second, "of most steps")
	baselineFlags(flags, &s.baseline, &s.baselineName)
	if err := parse(flags, args, progress); err != nil {
		return err
	}
	if s.only, err = regexp.Compile(*only); err != nil {
		return fmt.Errorf("%w: -only: %w", errMisused, err)
	}
	if err := errors.Join(s.validate(), absolute(&s.quorate, &s.dir, &s.to, &s.doc)); err != nil {
		return err
	}
	groups := suite(s.base.duration, float64(*chatRate))
	if err := s.resume(ctx, groups); err != nil {
		return err
	}
	if err := s.run(ctx, groups); err != nil {
		return err
	}
	err = s.finish(groups, out)
	if s.soak {
		hour := s.book.report(chatLong)
		err = errors.Join(err, checkSoak(&hour, out))
	}
	return err
}

// finish writes the document, unless a step that it needs is missing.
func (s *suiteRun) finish(groups []group, out io.Writer) error {
	missing := slices.DeleteFunc(s.book.missing(groups), func(name string) bool { return name == chatLong })
	if len(missing) > 0 && !s.partial {
		_, err := fmt.Fprintf(out, "%s is unchanged until these steps are measured: %s\n", s.doc, strings.Join(missing, " "))
		return err
	}
	return s.book.publish(groups, s.to, s.doc)
}

// resume finds the reports that this commit already has, published or not.
func (s *suiteRun) resume(ctx context.Context, groups []group) (err error) {
	if s.commit, err = cleanCommit(ctx, s.to, s.doc, s.dir); err != nil {
		return err
	}
	if err := builtFromHead(ctx, s.quorate); err != nil {
		return err
	}
	if s.book, err = openBook(filepath.Join(s.dir, "reports", s.commit), groups); err != nil {
		return err
	}
	say(s.progress, "the reports are collected in %s", s.book.dir)
	published, err := openBook(s.to, groups)
	if err != nil {
		return err
	}
	return s.book.adopt(published, s.commit)
}

// run measures what is wanted of all groups. What fails keeps the others from
// nothing.
func (s *suiteRun) run(ctx context.Context, groups []group) error {
	var errs []error
	for _, g := range groups {
		if err := s.group(ctx, g); err != nil {
			fmt.Fprintln(s.progress, "  ", err)
			errs = append(errs, err)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return errors.Join(errs...)
}

func (s *suiteRun) natsFew(ctx context.Context) (any, error) { return s.comparison.run(ctx) }

// natsMany has two longer turns, because each of Quorate's first creates its conversations, which takes
// several times as long as the turn.
func (s *suiteRun) natsMany(ctx context.Context) (any, error) {
	c := *s.comparison
	c.base.connections, c.base.conversations, c.records, c.turns = 64, 50_000, 0, 2
	return c.run(ctx)
}

func (s *suiteRun) ejabberd(ctx context.Context) (any, error) {
	return compareChatIsolated(ctx, []string{
		"-quorate", s.quorate, "-chatload", filepath.Join(filepath.Dir(s.quorate), "chatload"), "-previous", s.to,
		"-baseline", s.baseline, "-baseline-name", s.baselineName,
	}, s.progress)
}

// absolute makes paths independent of the working directory.
func absolute(paths ...*string) error {
	for _, path := range paths {
		full, err := filepath.Abs(*path)
		if err != nil {
			return fmt.Errorf("find %s: %w", *path, err)
		}
		*path = full
	}
	return nil
}

// wanted returns the steps of a group that have to be measured.
func (s *suiteRun) wanted(g group) (steps []step) {
	for _, one := range g.steps {
		switch {
		case !s.only.MatchString(one.name), one.name == chatLong && !s.soak:
		case s.again || s.book.records[one.name] == nil:
			steps = append(steps, one)
		default:
			say(s.progress, "%s is already measured; -again repeats it", one.name)
		}
	}
	return steps
}

// group measures those steps on one cluster.
func (s *suiteRun) group(ctx context.Context, g group) (err error) {
	wanted := s.wanted(g)
	if len(wanted) == 0 {
		return nil
	}
	dir, err := scratch(s.dir, "suite-")
	if err != nil {
		return err
	}
	defer func() { err = leave(ctx, dir, err) }()
	others, err := othersNow(ctx)
	if err != nil {
		return err
	}
	var env []string
	switch {
	case g.chat && s.chatProfile != "":
		env = append(os.Environ(), "QUORATE_PROFILE="+s.chatProfile)
		g.shards = 0 // not known of a cluster that is already running
	case g.chat:
		cluster, err := startChatCluster(ctx, s.quorate, s.dir, s.progress)
		if err != nil {
			return err
		}
		defer cluster.stop()
		env = cluster.env()
	case g.shards > 0:
		say(s.progress, "%s: starting a cluster of %d shards", g.section, g.shards)
		cluster, err := startQuorate(ctx, &quorateSystem{exe: s.quorate, shards: g.shards, push: g.push}, dir)
		if err != nil {
			return fmt.Errorf("%s: start a cluster: %w", g.section, err)
		}
		defer cluster.stop()
		env = cluster.env()
	}
	for _, one := range wanted {
		r := &record{Name: one.name, Commit: s.commit, Shards: g.shards, Others: &others}
		if err := s.step(ctx, dir, env, one, r); err != nil {
			return fmt.Errorf("%s: %w", one.name, err)
		}
		if err := s.book.keep(r); err != nil {
			return err
		}
	}
	return nil
}

// othersNow is how many cores are busy while this program measures nothing.
func othersNow(ctx context.Context) (float64, error) {
	const moment = 2 * time.Second
	before, err := busy()
	if err != nil {
		return 0, err
	}
	if err := wait(ctx, moment); err != nil {
		return 0, err
	}
	after, err := busy()
	return (after - before).Seconds() / moment.Seconds(), err
}

// step runs quorate bench, and takes down what it prints. It speaks to the
// cluster that its environment tells it of, or starts one in the directory.
func (s *suiteRun) step(ctx context.Context, dir string, env []string, one step, r *record) error {
	if one.compare != nil {
		r.Command = "compare " + strings.Join(one.args, " ")
		say(s.progress, "%s", r.Command)
		compared, err := one.compare(s, ctx)
		if err == nil {
			r.Report, err = json.Marshal(compared)
		}
		return err
	}
	args := append([]string{"bench"}, one.args...)
	if one.rate != nil {
		rate := one.rate(s.book)
		if rate <= 0 {
			return errors.New("what its rate follows from is not measured yet")
		}
		args = append(args, "--rate", fmt.Sprintf("%.0f", rate))
	}
	r.Command = "quorate " + strings.Join(args, " ")
	where := "--probe-dir"
	if env == nil {
		where = "--dir"
	}
	exe, args := s.quorate, append(args, "--json", where, dir)
	if one.lossy {
		exe, args, r.Command = filepath.Join(filepath.Dir(s.quorate), "lossy"), []string{"-quorate", s.quorate, "-dir", dir}, "lossy"
	}
	say(s.progress, "  %s", r.Command)
	p, err := prepare(ctx, filepath.Join(dir, one.name+".log"), exe, args...)
	if err != nil {
		return err
	}
	var out bytes.Buffer
	p.cmd.Stdout, p.cmd.Stderr, p.cmd.Env = &out, io.MultiWriter(p.log, s.progress), env
	if err := p.start(); err != nil {
		return err
	}
	<-p.ended
	if !json.Valid(out.Bytes()) {
		return p.gone()
	}
	r.Report = bytes.TrimSpace(out.Bytes()) // also after a failure, which the report describes
	return ctx.Err()
}

func lastLine(path string) string {
	text, err := os.ReadFile(path)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return lines[len(lines)-1]
}
