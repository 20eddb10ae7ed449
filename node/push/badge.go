package push

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/kernel"
)

// The badge is the number on the app's icon. Push data may give one of these keywords instead of a number.
const (
	columnBadge = "badge"
	increment   = "Increment"     // the previous number plus one
	unread      = "Unread"        // the user's unread messages
	unmuted     = "UnreadUnmuted" // the user's unread messages in chats that are not muted
)

// badgeCounter computes the badge for one device.
type badgeCounter func(context.Context) (int, error)

// badgeCounterFor returns the counter for a device. It returns nil if the badge is fixed or unchanged, or if the
// service counts it.
func (a *App) badgeCounterFor(e *job, d *device) badgeCounter {
	switch total := e.content.total(d.kind); {
	case e.keepBadge:
		return nil
	case total != "" && d.user != "":
		return a.totalOf(reader{e.at.conversation, d.user}, total)
	case e.content.of(d.kind).text(columnBadge) == increment && slices.Contains([]string{"apns", "fcm", "webpush", "webhook"}, d.kind):
		return func(ctx context.Context) (int, error) { return a.increment(ctx, e.at, d) }
	default:
		return nil
	}
}

// total returns which unread total a kind of service shows as the badge, or "" for none.
func (c *content) total(kind string) string {
	if badge := c.of(kind).text(columnBadge); badge == unread || badge == unmuted {
		return badge
	}
	return ""
}

func (a *App) totalOf(r reader, total string) badgeCounter {
	return func(ctx context.Context) (int, error) {
		t, err := a.host.Totals(ctx, a.id, r.user, r.conversation)
		if total == unmuted {
			return t.Unmuted, err
		}
		return t.Unread, err
	}
}

// increment adds one to the badge in a device's row, and returns the new number. It is idempotent for each
// notification. It returns 1 if the row is missing or cannot store the count.
func (a *App) increment(ctx context.Context, at pushKey, d *device) (int, error) {
	sum := sha256.Sum256(fmt.Appendf(nil, "badge\x00%s\x00%d\x00%s\x00%s", at.conversation, at.offset, at.announcement, d.row.ID))
	row, err := a.host.Objects().Save(ctx, &data.Save{
		Place: data.Place{App: a.id, Class: classes.InstallationClass, ID: d.row.ID}, By: data.Asker{Node: true}, Updated: d.row.Updated,
		Changes: []data.Change{{Path: columnBadge, Op: jsonop.Increment, Value: json.RawMessage("1")}},
		Token:   kernel.Token{Random: base64.RawURLEncoding.EncodeToString(sum[:])},
	})
	if errors.Is(err, data.ErrNotFound) || errors.Is(err, data.ErrInvalid) || errors.Is(err, data.ErrTooLarge) {
		return 1, nil
	}
	if err != nil {
		return 0, err
	}
	var badge int
	_ = json.Unmarshal(row.Columns[columnBadge], &badge) // the save has just stored a number
	return badge, nil
}
