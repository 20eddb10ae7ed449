package tasks

import "context"

// Scope is a [Group] whose goroutines share a context. Closing the scope cancels that context.
type Scope struct {
	group  Group
	ctx    context.Context //nolint:containedctx // it ends with the scope, not with a call
	cancel context.CancelFunc
}

// NewScope returns an open scope.
func NewScope() *Scope {
	ctx, cancel := context.WithCancel(context.Background())
	return &Scope{ctx: ctx, cancel: cancel}
}

// Context returns the context that ends when the scope closes.
func (s *Scope) Context() context.Context { return s.ctx }

// Go starts work, and returns false if the scope is closed.
func (s *Scope) Go(work func(context.Context)) bool { return s.group.Go(func() { work(s.ctx) }) }

// GoPooled is like [Scope.Go], but reuses idle goroutines; see [Group.GoPooled].
func (s *Scope) GoPooled(work func(context.Context)) bool {
	return s.group.GoPooled(func() { work(s.ctx) })
}

// Close cancels the context and waits for the goroutines.
func (s *Scope) Close() error {
	s.cancel()
	s.group.Close()
	return nil
}
