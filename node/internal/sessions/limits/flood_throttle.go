package limits

import (
	"context"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/wire"
)

// maxRefusals is how many of a user's requests one node refuses without delay in each period of [ratelimit.Refusals].
// Further refusals are throttled.
const maxRefusals = 1000

// Throttle implements [frontend.AppLimits].
func (a *appLimits) Throttle(ctx context.Context, user wire.UserID) time.Duration {
	u := a.counted(frontend.Use{User: user, Class: ratelimit.Refusals, Amount: 1})
	u.Limit = maxRefusals
	pause := min(a.limiter.users.Charge(u), maxPause)
	if pause < minPause || user == "" || clock.Sleep(ctx, pause) != nil {
		return 0
	}
	return pause
}
