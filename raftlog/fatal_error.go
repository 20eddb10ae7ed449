package raftlog

import (
	"fmt"
	"sync/atomic"
)

// fatalState records the first error that makes it unsafe to continue, and passes that error to Options.Fatal once. The
// error is permanent, and only a restart recovers from it. If the stores continued, a delayed write might reach the
// disk after its Raft index had been reused for another entry.
//
// Later callers block until Options.Fatal has returned. If they got the error at once, Raft would panic on it, and
// would end the process before the cause is logged.
type fatalState struct {
	fatal    func(error)
	first    atomic.Pointer[error]
	failed   chan struct{} // closed when the first error is recorded
	reported chan struct{} // closed when fatal returns; normally it exits the process instead
}

func newFatalState(fatal func(error)) *fatalState {
	return &fatalState{fatal: fatal, failed: make(chan struct{}), reported: make(chan struct{})}
}

// fail records err if it is the first error, and returns the error that all callers should return.
func (f *fatalState) fail(err error) error {
	if f.first.CompareAndSwap(nil, &err) {
		close(f.failed)
		f.fatal(err)
		close(f.reported)
	}
	return f.err()
}

// err returns nil while it is safe to continue. After a failure it blocks until fatal returns, so it blocks forever if
// fatal exits the process.
func (f *fatalState) err() error {
	first := f.first.Load()
	if first == nil {
		return nil
	}
	<-f.reported
	return fmt.Errorf("raftlog: the store has stopped: %w", *first)
}
