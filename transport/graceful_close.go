package transport

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

// closeState implements a graceful close that does not lose the last data sent. Close sends the close code and shuts
// down the write side. It then drains the socket: it reads until the peer has shut down its own write side. Draining is
// needed because closing a socket with unread bytes would make the kernel discard the outgoing data too.
//
// Only the holder of readLock reads the socket. The connection's reading goroutine holds the lock during each read.
// Close acquires it to drain the socket.
type closeState struct {
	closed    atomic.Bool                // Close was called
	readDone  atomic.Bool                // the socket has nothing more to read
	peerClose atomic.Pointer[CloseError] // the peer's close code and reason
	readLock  timedMutex                 // held while reading the socket
}

// timedMutex is a mutex whose acquisition can time out. Every connection has a timedMutex, and contention is rare. So
// the mutex allocates its channel only when a goroutine has to wait.
type timedMutex struct {
	mu    sync.Mutex
	taken bool
	freed chan struct{} // closed on unlock; nil if no goroutine is waiting
}

// tryLock acquires the lock if it is free.
func (t *timedMutex) tryLock() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.taken {
		return false
	}
	t.taken = true
	return true
}

// lockOrTimeout waits for the lock. It returns false if timeout or cancel fires first.
func (t *timedMutex) lockOrTimeout(timeout <-chan time.Time, cancel <-chan struct{}) bool {
	for {
		t.mu.Lock()
		if !t.taken {
			t.taken = true
			t.mu.Unlock()
			return true
		}
		if t.freed == nil {
			t.freed = make(chan struct{})
		}
		freed := t.freed
		t.mu.Unlock()
		select {
		case <-freed:
		case <-cancel:
			return false
		case <-timeout:
			return false
		}
	}
}

func (t *timedMutex) unlock() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.taken = false
	if t.freed != nil {
		close(t.freed)
		t.freed = nil
	}
}

// read calls readSocket while holding readLock. The connection's reading goroutine uses it for every read.
func (e *closeState) read(p []byte, readSocket func([]byte) (int, error)) (int, error) {
	if !e.readLock.tryLock() {
		return 0, ErrClosed // Close holds the lock
	}
	defer e.readLock.unlock()
	if e.closed.Load() {
		return 0, ErrClosed
	}
	n, err := readSocket(p)
	if err != nil && !errors.Is(err, errBoundary) && !errors.Is(err, ErrMalformed) {
		e.readDone.Store(true)
	}
	return n, err
}

// drain discards input until the socket ends or the deadline passes. The caller must have set the same deadline on the
// socket. drain acquires readLock, and never releases it.
func (e *closeState) drain(until time.Time, readSocket func([]byte) (int, error)) {
	timer := time.NewTimer(time.Until(until))
	defer timer.Stop()
	if !e.readLock.lockOrTimeout(timer.C, nil) || e.readDone.Load() {
		return
	}
	var scrap [512]byte
	for {
		if _, err := readSocket(scrap[:]); err != nil && !errors.Is(err, errBoundary) {
			return
		}
	}
}

// connError converts a socket error to one of the errors that [Conn] documents.
func (e *closeState) connError(op string, err error) error {
	if err == nil {
		return nil
	}
	var timeout interface{ Timeout() bool } // declared after the nil check, because errors.As makes it escape to the heap
	closeErr := e.peerClose.Load()
	switch {
	case e.closed.Load():
		return ErrClosed
	case closeErr != nil:
		return closeErr
	case errors.Is(err, ErrMalformed), errors.Is(err, ErrFrameTooLarge):
		return err
	case errors.As(err, &timeout) && timeout.Timeout():
		return fmt.Errorf("%s a frame: %w", op, os.ErrDeadlineExceeded)
	default:
		return fmt.Errorf("%s a frame: %w", op, err)
	}
}
