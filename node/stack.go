package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"
)

// stack holds the parts that a node has opened, so that they can be closed in reverse order.
type stack struct {
	items  []item
	logger *slog.Logger
	failed chan error // receives the first failure, such as a background loop that ended early
}

type item struct {
	name  string
	close func() error
}

func newStack(logger *slog.Logger) *stack {
	return &stack{logger: logger, failed: make(chan error, 1)}
}

// push adds an open part, with the function that closes it.
func (s *stack) push(name string, closeIt func() error) {
	s.items = append(s.items, item{name, closeIt})
}

// run starts a background loop as a part. Closing that part cancels the loop and waits for it. If the loop returns
// before it is canceled, the node fails.
func (s *stack) run(name string, loop func(context.Context) error) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() {
		err := loop(ctx)
		if ctx.Err() == nil {
			s.fail(errors.Join(fmt.Errorf("%s ended", name), err))
			err = nil // fail has reported it
		}
		done <- err
	}()
	s.push(name, func() error {
		cancel()
		return <-done
	})
}

// fail begins an orderly stop of the node. Only the first failure is kept.
func (s *stack) fail(err error) {
	select {
	case s.failed <- err:
	default:
	}
}

// close closes all parts, the most recently added first.
func (s *stack) close() error {
	var errs []error
	for _, part := range slices.Backward(s.items) {
		began := time.Now()
		if err := part.close(); err != nil {
			errs = append(errs, fmt.Errorf("close %s: %w", part.name, err))
		}
		s.logger.Debug("closed", "part", part.name, "took", time.Since(began))
	}
	s.items = nil
	return errors.Join(errs...)
}
