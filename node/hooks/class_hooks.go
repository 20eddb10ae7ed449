package hooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/internal/keyedsem"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/outbound"
)

const (
	// BeforeTimeout is how long a class hook has while a request waits. The request has 10 seconds in all.
	BeforeTimeout = 8 * time.Second
	// afterTimeout is longer than the 15 seconds after which the Node.js SDK answers for its function.
	afterTimeout = 20 * time.Second
	// maxObjectAnswer has room for an object of 1 MiB of which an engine escapes all that is not ASCII.
	maxObjectAnswer = 4 << 20
	// codeTimedOut is how that SDK says that a function has not ended.
	codeTimedOut = 124
)

// Classes calls the class and account hooks of an app's LeanEngine. Its methods may be called from
// any goroutine.
type Classes struct {
	*Engine

	known    discovery
	unlisted atomic.Bool // the last request for the list has failed
	signed   atomic.Bool // the engine's SDK checks a signature in the object, not the hook key
}

// ClassOptions are what [Classes] needs beside the app.
type ClassOptions struct {
	Host   Host
	Lists  ListStore
	Dialer *outbound.Dialer
	Logger *slog.Logger
}

// NewClasses returns the class hooks of an app; nil: it has no engine, or has turned them off.
func NewClasses(app cluster.App, s appsettings.Settings, o ClassOptions) *Classes {
	if s.REST.Upstream == "" || s.Hooks.Classes == appsettings.ClassHooksOff {
		return nil
	}
	return &Classes{
		Engine: &Engine{
			app: app, settings: s, host: o.Host, asker: outbound.NewAsker(o.Dialer, maxObjectAnswer, atOnce/4),
			permits: keyedsem.New[lane](atOnce), logger: o.Logger.With("app", app.ID),
		},
		known: discovery{store: o.Lists, refreshing: make(chan struct{}, 1)},
	}
}

// RefusedError says that a hook has run and has thrown an error.
type RefusedError struct {
	Hook   Hook
	Detail string // the hook's message

	status, code int
}

// isFromGateway reports whether the answer looks like that of a gateway which has not passed the call on.
func (e *RefusedError) isFromGateway() bool {
	return e.code == e.status && (e.status == http.StatusTooManyRequests || e.status >= http.StatusBadGateway && e.status <= http.StatusGatewayTimeout)
}

// isMissingHook reports whether it looks like that of an instance which lacks a hook that others list.
func (e *RefusedError) isMissingHook() bool {
	return (e.status == http.StatusNotFound || e.status == http.StatusNotAcceptable) && strings.Contains(e.Detail, " hook")
}

func (e *RefusedError) Error() string { return fmt.Sprintf("%s has refused: %s", e.Hook, e.Detail) }

// UnavailableError says that a hook has given no answer, or that it is not known whether there is one.
type UnavailableError struct {
	Hook Hook
	Err  error // may name the engine's address, so it is not for clients
}

func (e *UnavailableError) Error() string { return fmt.Sprintf("call %s: %v", e.Hook, e.Err) }

// Unwrap returns the cause.
func (e *UnavailableError) Unwrap() error { return e.Err }

// ErrUndefined says that the engine has had a hook, and has confirmed that it is gone.
var ErrUndefined = errors.New("the engine does not define this hook any more")

// Has reports whether the engine defines a hook. Its error is an [UnavailableError].
func (c *Classes) Has(ctx context.Context, h Hook) (bool, error) {
	if !hasHooks(h.Class) {
		return false, nil
	}
	names, err := c.hooks(ctx)
	if err != nil {
		return false, &UnavailableError{h, err}
	}
	_, found := slices.BinarySearch(names, h.listed())
	return found, nil
}

// Call is what a hook gets.
type Call struct {
	Hook     Hook            `json:"-"`
	Object   map[string]any  `json:"object,omitzero"`
	User     map[string]any  `json:"user,omitempty"`
	AuthData json.RawMessage `json:"authData,omitempty"`
	Address  string          `json:"-"` // of the client
	Nested   bool            `json:"-"` // the request is the engine's own
}

// Before calls a hook for which a request waits, and returns the JSON object that it has answered
// with. Its errors are a [RefusedError], an [UnavailableError] and [ErrUndefined].
func (c *Classes) Before(ctx context.Context, call *Call) (map[string]json.RawMessage, error) {
	ctx, cancel := context.WithTimeout(ctx, BeforeTimeout)
	defer cancel()
	answer, err := c.run(ctx, &lane{hook: call.Hook.String(), nested: call.Nested}, call)
	if err != nil && !errors.Is(err, ErrUndefined) && !errors.As(err, new(*RefusedError)) {
		err = &UnavailableError{call.Hook, err}
	}
	return answer, err
}

// After calls a hook whose answer does not matter: one that has thrown an error was called. If the
// error is a [eventsink.ErrRefused], the engine is up and the fault lies with this call.
func (c *Classes) After(ctx context.Context, call *Call) error {
	bounded, cancel := context.WithTimeout(ctx, afterTimeout)
	defer cancel()
	sent := false
	err := c.take(bounded, lane{hook: call.Hook.String()}, func() error {
		sent = true
		ctx, cancel := context.WithTimeout(ctx, afterTimeout)
		defer cancel()
		_, err := c.run(ctx, nil, call)
		return err
	})
	// Where the hook may not have run, it is better called twice than never.
	switch refused, ok := errors.AsType[*RefusedError](err); {
	case ok && refused.isMissingHook():
		return fmt.Errorf("%w: %.200s", eventsink.ErrRefused, refused.Detail)
	case ok && !refused.isFromGateway():
		return nil
	case errors.Is(err, ErrUndefined), errors.Is(err, errTooLarge), sent && errors.Is(err, context.DeadlineExceeded) && c.answers(ctx):
		return fmt.Errorf("%w: %w", eventsink.ErrRefused, err)
	default:
		return err
	}
}

func (c *Classes) answers(ctx context.Context) bool {
	_, err := c.discover(ctx)
	return err == nil
}

// run calls a hook, with a permit of a lane if one is given, and logs when the engine stops answering and when it answers again.
func (c *Classes) run(ctx context.Context, in *lane, call *Call) (answer map[string]json.RawMessage, err error) {
	exchange := func() error {
		signed := c.signed.Load()
		answer, err = c.exchange(ctx, call, signed)
		if errors.Is(err, errUnauthorized) {
			if answer, err = c.exchange(ctx, call, !signed); !errors.Is(err, errUnauthorized) {
				c.signed.Store(!signed)
			}
		}
		return err
	}
	if in == nil {
		err = exchange()
	} else {
		err = c.take(ctx, *in, exchange)
	}
	if errors.As(err, new(*RefusedError)) || errors.Is(err, ErrUndefined) {
		c.note(call.Hook.String(), nil)
	} else if !errors.Is(err, context.Canceled) {
		c.note(call.Hook.String(), err)
	}
	return answer, err
}

// Answers of an engine that has not run the hook.
var (
	errUnauthorized = errors.New("it does not accept the app's keys, or the hook key (leancloud.hooks.secret)")
	errTooLarge     = errors.New("it has answered with status 413: the object is too large for it")
)

// exchange is one HTTP request. Signed adds the signature that SDKs from before the hook key check.
func (c *Classes) exchange(ctx context.Context, call *Call, signed bool) (map[string]json.RawMessage, error) {
	sent := *call
	if field, subject := call.Hook.mark(); signed && call.Object != nil {
		sent.Object = maps.Clone(call.Object)
		sent.Object[field] = signMark(auth.KeysOf(&c.app).MasterKey, subject, c.host.Millis())
	}
	body, err := json.Marshal(&sent)
	if err != nil {
		return nil, fmt.Errorf("encode the call: %w", err)
	}
	header := c.header()
	if call.Address != "" {
		header.Set("X-Real-IP", call.Address)
	}
	status, text, err := c.asker.Post(ctx, c.url(call.Hook.String()), header, body)
	if err != nil {
		return nil, err
	}
	var answer map[string]json.RawMessage
	if json.Unmarshal(text, &answer) != nil {
		answer = nil
	}
	if status == http.StatusOK && answer != nil {
		return answer, nil
	}
	if (status == http.StatusNotFound || status == http.StatusNotAcceptable) && c.gone(ctx, call.Hook) {
		return nil, ErrUndefined
	}
	return nil, failureOf(call.Hook, status, answer)
}

// gone reports whether the engine lists its hooks without this one.
func (c *Classes) gone(ctx context.Context, h Hook) bool {
	names, err := c.discover(ctx)
	return err == nil && !slices.Contains(names, h.listed())
}

// failureOf tells the error that a hook has thrown, with any status that it likes, from the errors of
// its SDK and of proxies.
func failureOf(h Hook, status int, answer map[string]json.RawMessage) error {
	var code int
	_ = json.Unmarshal(answer["code"], &code) // a hook may throw anything
	detail := string(answer["error"])
	_ = json.Unmarshal(answer["error"], &detail) // likewise
	switch {
	case status == http.StatusUnauthorized && code == status && isKeyCheck(detail):
		return errUnauthorized
	case status == http.StatusServiceUnavailable && code == codeTimedOut:
		return fmt.Errorf("the function has not ended: %w", context.DeadlineExceeded)
	case status == http.StatusRequestEntityTooLarge:
		return errTooLarge
	case status >= http.StatusBadRequest && answer["error"] != nil && answer["code"] != nil:
		return &RefusedError{Hook: h, Detail: detail, status: status, code: code}
	case status == http.StatusOK:
		return errors.New("its answer is no JSON object")
	default:
		return fmt.Errorf("it has answered with status %d", status)
	}
}

func isKeyCheck(message string) bool {
	message = strings.ToLower(message)
	return strings.HasPrefix(message, "unauthorized") || strings.HasPrefix(message, "hook key check failed")
}
