package keyedsem

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestKeysAreIndependent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := New[string](2)
		if !s.TryAcquire("a") || s.Acquire(t.Context(), "a") != nil || s.TryAcquire("a") || !s.TryAcquire("b") {
			t.Fatal("want two permits for each key")
		}
		brief, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if s.Acquire(brief, "a") == nil {
			t.Fatal("got a third permit")
		}
		began := time.Now()
		time.AfterFunc(time.Minute, func() { s.Release("a") })
		if err := s.Acquire(t.Context(), "a"); err != nil || time.Since(began) != time.Minute {
			t.Fatalf("%v after %v, want a permit when one is released", err, time.Since(began))
		}
		synctest.Wait()
		for _, key := range []string{"a", "a", "b"} {
			s.Release(key)
		}
		if len(s.keys) != 0 {
			t.Errorf("%d idle keys take memory", len(s.keys))
		}
	})
}
