package gate

import (
	"context"
	"log/slog"
	"runtime/debug"
	"slices"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/wire"
)

// Line is the gates of an app, one after the other. Its methods may be called from any
// goroutine.
type Line struct {
	gates []Gate
	waits bool
	run   func(task func(context.Context))

	order  *tasks.Order[place] // of acts that wait
	logger *slog.Logger
}

// place is where acts keep their order.
type place struct {
	by           wire.UserID
	conversation wire.ConversationID
}

// New makes the line of an app; nil: it has no gates. run runs a task in a goroutine, with
// a context that ends with the node.
func New(run func(task func(context.Context)), gates ...Gate) *Line {
	if len(gates) == 0 {
		return nil
	}
	return &Line{gates: gates, waits: slices.ContainsFunc(gates, Gate.Waits), run: run, order: new(tasks.Order[place]), logger: slog.New(slog.DiscardHandler)}
}

// LogTo has the line say what is wrong with its gates. It may be nil.
func (l *Line) LogTo(logger *slog.Logger) {
	if l != nil {
		l.logger = logger
	}
}

// Follow has those who come to this line wait for who is still in the one before it, which had other
// gates. Either may be nil.
func (l *Line) Follow(before *Line) {
	if l != nil && before != nil {
		l.order = before.order
	}
}

// Pass has an act pass the gates, and then calls next, once: before it returns, if no gate
// waits for somebody, or else in a goroutine. What is done in next is done in order.
func (l *Line) Pass(a *Act, next func(*Refusal)) {
	if !l.waits {
		next(l.ask(context.Background(), a))
		return
	}
	before, leave := l.order.Enter(place{a.By, a.Conversation})
	l.run(func(ctx context.Context) {
		defer leave()
		refusal := l.ask(ctx, a)
		if before != nil {
			<-before
		}
		next(refusal)
	})
}

// Wait is Pass for who waits. It keeps no order.
func (l *Line) Wait(ctx context.Context, a *Act) *Refusal { return l.ask(ctx, a) }

func (l *Line) ask(ctx context.Context, a *Act) *Refusal {
	for _, g := range l.gates {
		if _, filters := g.(NameFilter); a.Kind == Name && !filters {
			continue
		}
		if r := l.guarded(ctx, g, a); r != nil {
			return r
		}
	}
	return nil
}

// guarded refuses what a gate panics about, and nothing else: a message must not end the node.
func (l *Line) guarded(ctx context.Context, g Gate, a *Act) (r *Refusal) {
	defer func() {
		if fault := recover(); fault != nil {
			l.logger.Error("a gate has failed", "app", a.App, "panic", fault, "stack", string(debug.Stack()))
			r = &Refusal{Detail: "a fault of the server"}
		}
	}()
	return g.Pass(ctx, a)
}
