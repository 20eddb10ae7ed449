package files

import (
	"time"

	"github.com/quorate/quorate/clock"
)

const (
	// grace is how long a file is kept that no object names.
	grace = 24 * time.Hour
	// naming is how long it may take from a file's arrival until an object names it.
	naming = time.Hour
)

// CollectBy sets the time by which files without a name are removed. While it is in doubt none is,
// and their grace period starts again afterwards. Call it before [Steward.Run].
func (s *Steward) CollectBy(trusted clock.Trusted) { s.trusted = trusted }

// sweep removes what has had no name for long enough.
func (s *Steward) sweep(here map[Sum]bool, unnamed map[Sum]time.Time, began time.Time) {
	for sum, named := range here {
		if named {
			continue
		}
		since, before := s.unnamed[sum]
		if !before {
			since = began
		}
		if began.Sub(since) < grace {
			unnamed[sum] = since
			continue
		}
		if _, err := s.c.shelf.removeOlder(sum, began.Add(-naming)); err != nil {
			s.logger.Warn("a file that nobody needs was not removed", "error", err)
		}
	}
}
