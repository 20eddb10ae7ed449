package hooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/internal/keyedsem"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/outbound"
	"github.com/quorate/quorate/wire"
)

const (
	maxAnswer = 128 << 10 // a message of the largest size, as JSON
	atOnce    = 128       // calls of one hook of an app that this node makes at the same time
)

// Host is the node.
type Host interface {
	Ask(ctx context.Context, app wire.AppID, user wire.UserID, root string, r *ask.Request) (*ask.Answer, error)
	Millis() int64
	Online(ctx context.Context, app wire.AppID, users []wire.UserID) ([]wire.UserID, error)
}

// errFunction says that a hook was called, and has failed.
var errFunction = errors.New("the hook has failed")

// Engine is an app's LeanEngine. It is a [gate.Gate].
type Engine struct {
	app      cluster.App
	settings appsettings.Settings
	names    []string // of the hooks that it has
	host     Host
	asker    *outbound.Asker
	permits  *keyedsem.Semaphore[lane]
	down     atomic.Bool  // the last call has failed
	notices  atomic.Int64 // of sessions, that are on their way
	hung     hanging      // of the hook about who is away
	logger   *slog.Logger
}

// NewEngine returns the LeanEngine of an app; nil: it has none with hooks.
func NewEngine(host Host, app cluster.App, s appsettings.Settings, dialer *outbound.Dialer, logger *slog.Logger) *Engine {
	if s.REST.Upstream == "" || s.Hooks.Names == "" {
		return nil
	}
	return &Engine{
		app: app, settings: s, names: strings.Fields(s.Hooks.Names), host: host,
		asker: outbound.NewAsker(dialer, maxAnswer, atOnce/4), permits: keyedsem.New[lane](atOnce), logger: logger.With("app", app.ID),
	}
}

func (e *Engine) has(hook string) bool { return slices.Contains(e.names, hook) }

// call calls a hook for which somebody waits. What it returns is decoded into the result, if it is
// anything.
func (e *Engine) call(ctx context.Context, hook string, params, result any) error {
	return e.take(ctx, lane{hook: hook}, func() error { return e.try(ctx, hook, params, result) })
}

// lane is what calls share their permits with. Each hook has its own, so one that hangs delays no other.
type lane struct {
	hook   string
	nested bool // the engine's own request has caused the call, and an outer call waits for it
}

// take does something with a permit.
func (e *Engine) take(ctx context.Context, in lane, do func() error) error {
	if err := e.permits.Acquire(ctx, in); err != nil {
		return fmt.Errorf("%d hooks are waited for: %w", atOnce, err)
	}
	defer e.permits.Release(in)
	return do()
}

// try calls a hook, and says in the log when the engine stops answering, and answers again.
func (e *Engine) try(ctx context.Context, hook string, params, result any) error {
	err := e.post(ctx, hook, params, result)
	e.note(hook, err)
	return err
}

// note logs a change between failed and answered calls.
func (e *Engine) note(hook string, err error) {
	if was := e.down.Swap(err != nil); err != nil && !was {
		e.logger.Warn("an app's LeanEngine does not answer its hooks", "hook", hook, "error", err)
	} else if err == nil && was {
		e.logger.Info("an app's LeanEngine answers its hooks again", "hook", hook)
	}
}

func (e *Engine) url(path string) string { return e.settings.REST.Upstream + "/1.1/functions/" + path }

func (e *Engine) post(ctx context.Context, hook string, params, result any) error {
	body, err := json.Marshal(params)
	if err != nil {
		return fmt.Errorf("write what a hook is told: %w", err)
	}
	status, text, err := e.asker.Post(ctx, e.url(hook), e.header(), body)
	if err != nil {
		return err
	}
	answer := struct {
		Result any    `json:"result"`
		Error  string `json:"error"`
	}{Result: result}
	err = json.Unmarshal(text, &answer)
	switch {
	case status != http.StatusOK && !slices.Contains(notCalled, status) && err == nil && answer.Error != "":
		return fmt.Errorf("%w with status %d: %.200s", errFunction, status, answer.Error)
	case status != http.StatusOK:
		return fmt.Errorf("it has answered with status %d", status)
	case err != nil:
		return fmt.Errorf("its answer is not as it must be: %w", err)
	}
	return nil
}

// notCalled are the answers of an engine, or of what stands before it, that has not called the hook.
//
//nolint:gochecknoglobals // a table
var notCalled = []int{
	http.StatusUnauthorized, http.StatusForbidden, http.StatusTooManyRequests,
	http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout,
}

// header shows the engine who calls, as its SDKs check it.
func (e *Engine) header() http.Header {
	keys := auth.KeysOf(&e.app)
	h := http.Header{}
	h.Set("X-LC-Id", string(e.app.ID))
	h.Set("X-LC-Sign", leansign.Keys{Key: keys.Key}.Proof(leansign.Client, e.host.Millis()))
	h.Set("X-LC-Hook-Key", e.settings.Hooks.Key)
	h.Set("X-LC-Prod", "1")
	return h
}
