package leancloud

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/clock"
)

// Options say what to fetch, from where, and how. The first four are needed.
type Options struct {
	Server    string // the API server, as https://abcd1234.lc-cn-n1-shared.com
	App       string // its id
	MasterKey string
	Dir       string // where everything goes; made if it is not there

	Classes    []string // to fetch beside those that the server names
	Skip       []string // parts to leave out, as "files", "lists/unread" or "classes/Post"
	FileDomain string   // put before the key of files that have no URL, or one that fails

	AcceptFiles  []string // ids of files that count as good although they contradict their metaData, or "all"
	RecheckFiles bool     // hash every downloaded file again, also if it looks unchanged

	// Authorities are who vouches for the servers. Default: whom this machine trusts.
	Authorities *x509.CertPool
	// Parallel is how many requests are under way at once. Default 4, at most 64.
	Parallel int
	// Patience is how long one request is tried again before its part is given up in
	// this run, and how long the run waits for LeanCloud's export at its end. Default 15m.
	Patience time.Duration
	// DailyRequests is how many requests are sent to LeanCloud in one day, by all runs in this
	// directory together. Default DefaultDailyRequests; negative: no limit. There is no limit
	// for a Quorate cluster.
	DailyRequests int
	// Wait has Fetch sleep and continue when it would return with Manifest.Resume set.
	Wait bool
	// Say takes sentences for people. Default: nobody hears them.
	Say func(format string, args ...any)

	now   func() time.Time                           // for tests
	sleep func(context.Context, time.Duration) error // for tests
	step  func(what string) error                    // for tests: before each change of the disk
	sync  func(*os.File) error                       // for tests, which end no machine
}

const (
	usualParallel = 4
	mostParallel  = 64
	usualPatience = 15 * time.Minute
)

func (o Options) withDefaults() Options {
	if o.Parallel == 0 {
		o.Parallel = usualParallel
	}
	if o.Patience == 0 {
		o.Patience = usualPatience
	}
	if o.DailyRequests == 0 {
		o.DailyRequests = DefaultDailyRequests
	}
	if o.Say == nil {
		o.Say = func(string, ...any) {}
	}
	if o.now == nil {
		o.now = clock.System
	}
	if o.sleep == nil {
		o.sleep = clock.Sleep
	}
	if o.step == nil {
		o.step = func(string) error { return nil }
	}
	if o.sync == nil {
		o.sync = (*os.File).Sync
	}
	o.Server = strings.TrimRight(o.Server, "/")
	return o
}

// transport connects to servers.
func (o *Options) transport() *http.Transport {
	t := http.DefaultTransport.(*http.Transport).Clone()
	t.TLSClientConfig = &tls.Config{RootCAs: o.Authorities, MinVersion: tls.VersionTLS12}
	return t
}

// className is what LeanCloud allows. It is the name of a file, too.
var className = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]{0,127}$`)

// Validate reports everything that is wrong, in the words of the command line.
func (o *Options) Validate() error {
	var errs []error
	check := func(good bool, format string, args ...any) {
		if !good {
			errs = append(errs, fmt.Errorf(format, args...))
		}
	}
	check(isURL(o.Server), "--server must be the URL of the API server, such as https://abcd1234.lc-cn-n1-shared.com (LeanCloud's console shows it under Settings, App keys)")
	check(o.App != "" && !strings.ContainsAny(o.App, "\r\n"), "--app must be the app's id")
	check(o.MasterKey != "", "the master key is missing: set LEANCLOUD_APP_MASTER_KEY (LeanCloud's console shows it under Settings, App keys)")
	check(!strings.ContainsAny(o.MasterKey, "\r\n, "), "the master key has a space, a comma or a line break in it: give it without \",master\"")
	for _, class := range o.Classes {
		check(className.MatchString(class), "--class: %q is not a valid class name", class)
	}
	for _, part := range o.Skip {
		class, ok := strings.CutPrefix(part, classesPrefix)
		check(ok && className.MatchString(class) || slices.Contains(Skippable(), part),
			"--skip: there is no part %q, only %s, and %sNAME of each class", part, strings.Join(Skippable(), ", "), classesPrefix)
	}
	for _, id := range o.AcceptFiles {
		check(goodID.MatchString(id), `--accept-file: %q is neither the objectId of a file nor "all"`, id)
	}
	check(o.FileDomain == "" || isURL(o.FileDomain), "--file-domain must be a URL, such as https://files.example.org")
	check(o.Parallel >= 0 && o.Parallel <= mostParallel, "--parallel is %d, expected 1 to %d", o.Parallel, mostParallel)
	check(o.Patience >= 0, "--retry-timeout is %v, expected more than 0", o.Patience)
	return errors.Join(errs...)
}

func isURL(text string) bool {
	u, err := url.Parse(text)
	return err == nil && u.Host != "" && (u.Scheme == "https" || u.Scheme == "http") && u.RawQuery == "" && u.User == nil
}
