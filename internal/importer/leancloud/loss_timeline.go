package leancloud

import "time"

// timeline places an unconfirmed loss among the fetches. A class may have been dropped a week before the
// app was emptied, and the days in between were ordinary for the other classes.
type timeline struct {
	good time.Time // the fetch before the latest series in which the loss spread, up to the emptying

	// onsets are the fetches, in ms since 1970, at which the loss of a class or of the messages began.
	// The deletions in other classes then count as part of it, as they do in an import.
	onsets map[int64]bool
}

// timelineOf takes a checkpoint that has a loss.
func (d *folder) timelineOf(c *checkpoint) timeline {
	l := c.Manifest.Loss
	t, spreadsAfter := timeline{good: l.Before, onsets: map[int64]bool{}}, map[int64]bool{}
	for part, tally := range c.Tallies {
		at := tally.Before.UnixMilli()
		spreadsAfter[at] = spreadsAfter[at] || isClass(part) || part == messagesPart
	}
	previous, quiet := l.Before, l.Before
	for _, p := range d.points() {
		if !p.Time.After(l.Before) {
			continue
		}
		if p.Emptied {
			break
		}
		if toClass, spreads := spreadsAfter[previous.UnixMilli()]; spreads {
			t.good, t.onsets[p.Time.UnixMilli()] = quiet, toClass
		} else if !p.Interrupted {
			quiet = p.Time
		}
		previous = p.Time
	}
	if l.Emptied {
		t.good = quiet
	}
	return t
}

// takes reports whether a line that a part has lost at a time, in ms since 1970, is part of the loss
// although the part's own loss may be ordinary.
func (t timeline) takes(part string, at int64) bool { return t.onsets[at] && isClass(part) }
