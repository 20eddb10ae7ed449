//go:build e2e

package clients

import (
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/client"
)

// lateSignIn stages a race that the scenario "tag" meets only sometimes: a sign-in that timed out
// during an election takes the tag after the same client's next one. The client must not end.
func lateSignIn(t *testing.T, s *suite) {
	opts := s.options("late")
	opts.Device, opts.Tag = "phone", "phone"
	var lost atomic.Bool
	watched := opts
	watched.Handlers.Disconnected = func(error) { lost.Store(true) }
	c, err := client.Dial(t.Context(), watched)
	must(t, err)
	defer func() { _ = c.Close() }()

	opts.Resume = c.Identity()
	abandoned, err := client.Dial(t.Context(), opts)
	must(t, err)
	eventually(t, true, func() bool { return lost.Load() || c.Err() != nil })
	_ = abandoned.Close()
	_, err = c.Logins().List(t.Context())
	must(t, err)
}
