package retention

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
)

// Describe returns a change for the admin API. deletes is nil if nothing was counted.
func (c Change) Describe(now time.Time, deletes *adminapi.Deletes) adminapi.Shortening {
	s := adminapi.Shortening{Setting: c.Setting, Previous: c.previousValue(), Deletes: deletes}
	what, when, undo := "messages older than", "at once", "This cannot be undone"
	if c.Setting == appsettings.SettingIdle {
		what = "conversations that are idle for"
	}
	if c.Effective.After(now) {
		s.UndoUntil = c.Effective.UTC().Format(time.RFC3339)
		when, undo = "from "+s.UndoUntil, fmt.Sprintf("To undo this, set %s back to %s before then", c.Setting, s.Previous)
	}
	if deletes != nil {
		if when += ": "; deletes.AtLeast {
			when += "at least "
		}
		when += counted(deletes.Messages, "message") + " in " + counted(deletes.Conversations, "conversation")
		if deletes.AtLeast {
			when += " (the count is incomplete)"
		}
	}
	s.Summary = fmt.Sprintf("%s %s are deleted %s. %s", what, inWords(c.Keep), when, undo)
	return s
}

const day = 24 * time.Hour

// previousValue returns the previous limit in the syntax of its setting.
func (c Change) previousValue() string {
	switch {
	case c.Previous < 0:
		return "unchanged"
	case c.Setting == appsettings.SettingIdle, c.Previous%day != 0:
		return c.Previous.String()
	case c.Previous == 0:
		return "forever"
	default:
		return fmt.Sprintf("%dd", c.Previous/day)
	}
}

// inWords spells the unit out, so that nobody takes 6m for six months.
func inWords(d time.Duration) string {
	for _, unit := range []struct {
		size time.Duration
		name string
	}{{day, "day"}, {time.Hour, "hour"}, {time.Minute, "minute"}, {time.Second, "second"}} {
		if d%unit.size == 0 {
			return counted(uint64(d/unit.size), unit.name)
		}
	}
	return d.String()
}

func counted(n uint64, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}
