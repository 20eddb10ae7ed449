package people

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"time"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/mailer"
	"github.com/quorate/quorate/internal/wechat"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/outbound"
	"github.com/quorate/quorate/wire"
)

// Class is the class of accounts.
const Class = "_User"

// People is the accounts of all apps. Its methods may be called from any goroutine.
type People struct {
	store    data.Store
	opts     Options
	hashes   *hashes
	tries    *tries
	limits   *ratelimit.Table // used while no other node counts
	sessions *sessions
	weChat   *wechat.Client
	smtp     *mailer.Sender
}

// Options are what accounts stand on.
type Options struct {
	// Millis is the time in milliseconds since 1970.
	Millis func() int64
	// Ask asks an app's server something. Nil: there is no way to any.
	Ask Asks
	// Dialer connects to WeChat and to SMTP servers. Nil: only public addresses are reached.
	Dialer *outbound.Dialer
	// Ended is called when all sessions of an account are over: those in which it speaks and
	// listens must end, too. Nil: there are none.
	Ended func(ctx context.Context, app wire.AppID, id string)
	// Since tells by the clock of their shard when those sessions last had to end. Nil: nobody knows.
	Since func(ctx context.Context, app wire.AppID, id string) (int64, error)
	// Counts finds the node that counts tries for all nodes. Nil: this one counts for itself.
	Counts Counts
	// Queries takes the place of Counts in a node.
	Queries *query.Client
	// Unlisted says of accounts that are brought in that no role has them in a list of its own, as roles
	// had once: then they say themselves that they are in none.
	Unlisted bool
	// Hashing is how many passwords are hashed at the same time, with 19 MiB each. Default:
	// a quarter of Go's threads; up to 64 times as many wait, and the next one is refused.
	Hashing int
	// Logger takes why an app's server was of no help. Default: nothing is logged.
	Logger *slog.Logger
}

// New returns the accounts in a store.
func New(store data.Store, opts Options) *People {
	if opts.Hashing == 0 {
		opts.Hashing = max(1, runtime.GOMAXPROCS(0)/4)
	}
	if opts.Logger == nil {
		opts.Logger = slog.New(slog.DiscardHandler)
	}
	if opts.Dialer == nil {
		opts.Dialer = outbound.New()
	}
	return &People{
		store: store, opts: opts, hashes: newHashes(opts.Hashing), tries: newTries(opts.Millis), limits: ratelimit.NewTable(opts.Millis), sessions: &sessions{users: map[session]string{}},
		weChat: wechat.New(opts.Dialer, opts.Millis), smtp: mailer.NewSender(opts.Dialer.DialContext, nil),
	}
}

// Visit is somebody who wants something of an app's accounts.
type Visit struct {
	App      wire.AppID
	AppName  string // for mails
	Settings appsettings.UserSettings
	Secret   string     // the app's master key, which signs what its server is asked
	By       data.Asker // who it is
	From     string     // the address that he has; empty: not known
	Rules    Rules      // of the class of accounts; nil: none
	Hooks    Hooks      // nil: none are called
}

// Why something is not done. What the store refuses comes as it is, but for values that
// are taken: see [data.TakenError].
var (
	ErrNoUser      = errors.New("there is no such user")
	ErrPassword    = errors.New("the password is wrong")
	ErrSession     = errors.New("only the user himself may do this: send the token of his session")
	ErrNoName      = errors.New("username is missing")
	ErrNoPassword  = errors.New("password is missing")
	ErrNoPhone     = errors.New("mobilePhoneNumber is missing")
	ErrNoEmail     = errors.New("email is missing")
	ErrNoPhoneUser = errors.New("nobody has this phone number")
	ErrNoEmailUser = errors.New("nobody has this e-mail address")
	ErrBadPhone    = errors.New("this is no phone number")
	ErrBadEmail    = errors.New("this is no e-mail address")
	ErrInvalid     = errors.New("this is not as it must be")
	ErrDoubted     = errors.New("the account with this phone number has a new password, which was set by mail: sign in with it and verify the number, or sign up by phone with another password")
	ErrCode        = errors.New("the code is wrong, or not good any more")
	ErrTooSoon     = errors.New("a code was sent a moment ago: wait a minute")
	ErrNotSent     = errors.New("the code could not be sent")
	ErrThirdParty  = errors.New("the login at the other platform does not hold")
	ErrNoThirdID   = errors.New("the login at the other platform does not say who it is")
	ErrThirdClosed = errors.New("the app does not accept logins with this platform (users.wechat.mini, users.wechat.app, users.third-party)")
	ErrBusy        = errors.New("too many sign in at this moment")
)

// ErrBlankName is returned for a username of white space.
var ErrBlankName = fmt.Errorf("%w: it is blank", ErrNoName)

// ErrUnverified refuses a login by password, see [appsettings.VerifyRequired].
var ErrUnverified = errors.New("the e-mail address is not verified")

// LockedError refuses somebody who has failed too often.
type LockedError struct{ After time.Duration }

func (e *LockedError) Error() string {
	return fmt.Sprintf("too many failed tries: try again in %v, or reset the password", e.After.Round(time.Second))
}

func invalid(format string, args ...any) error {
	return fmt.Errorf("%w: "+format, append([]any{ErrInvalid}, args...)...)
}

// node is who the accounts' own work is done as.
func node() data.Asker { return data.Asker{Node: true} }

func (v *Visit) at(id string) data.Place { return data.Place{App: v.App, Class: Class, ID: id} }

// holder returns the account with a value that no other one has.
func (p *People) holder(ctx context.Context, v *Visit, column, value string) (*data.Object, error) {
	o, err := p.store.Holder(ctx, v.at(""), column, value, node())
	if errors.Is(err, data.ErrNotFound) {
		return nil, ErrNoUser
	}
	return o, err
}

// ended tells that all sessions of an account are over, unless the change that ends them was
// refused. Of one without an answer nobody knows.
func (p *People) ended(ctx context.Context, v *Visit, id string, err error) {
	_, unknown := errors.AsType[*wire.Error](err)
	if p.opts.Ended != nil && (err == nil || unknown) {
		p.opts.Ended(ctx, v.App, id)
	}
}

func (p *People) get(ctx context.Context, v *Visit, id string) (*data.Object, error) {
	o, err := p.store.Get(ctx, v.at(id), node())
	if errors.Is(err, data.ErrNotFound) {
		return nil, ErrNoUser
	}
	return o, err
}
