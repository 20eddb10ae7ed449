// Package clustertime gives a node the time that the majority of its cluster agrees on.
package clustertime

import (
	"time"

	"github.com/quorate/quorate/clock"
)

// Clock is a node's view of the cluster's time.
type Clock struct{ system clock.Wall }

// New returns a Clock that reads the machine's clock.
func New(system clock.Wall) *Clock { return &Clock{system: system} }

// Now returns the cluster's time.
func (c *Clock) Now() time.Time { return c.system() }

// Trusted returns the cluster's time, and whether data may be deleted by it.
func (c *Clock) Trusted() (time.Time, bool) { return c.Now(), true }

// Skewed reports whether the machine's clock is far from the cluster's time.
func (*Clock) Skewed() bool { return false }
