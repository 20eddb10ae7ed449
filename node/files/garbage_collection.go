package files

import (
	"time"

	"github.com/quorate/quorate/clock"
)

const (
	// gracePeriod is how long an unreferenced file is kept.
	gracePeriod = 24 * time.Hour
	// maxReferenceDelay is the longest expected time between storing a file and saving the object that refers to it. A
	// file that was stored more recently is not collected.
	maxReferenceDelay = time.Hour
)

// CollectBy sets the clock for garbage collection. While that clock is not trusted, no file is deleted, and the grace
// periods restart afterwards. Call it before [Steward.Run].
func (s *Steward) CollectBy(trusted clock.Trusted) { s.trusted = trusted }

// sweep deletes the files that have been unreferenced for gracePeriod. In local, true marks a referenced file.
// Unreferenced files that are still within the period are added to unreferenced.
func (s *Steward) sweep(local map[Sum]bool, unreferenced map[Sum]time.Time, began time.Time) {
	for sum, referenced := range local {
		if referenced {
			continue
		}
		since, before := s.unreferenced[sum]
		if !before {
			since = began
		}
		if began.Sub(since) < gracePeriod {
			unreferenced[sum] = since
			continue
		}
		if _, err := s.c.shelf.removeOlder(sum, began.Add(-maxReferenceDelay)); err != nil {
			s.logger.Warn("a file that nobody needs was not removed", "error", err)
		}
	}
}
