package admission

import (
	"context"
	"time"
)

// minWait is how long a request may still wait once its socket's budget is spent, so that the socket is still slowed
// down.
const minWait = MaxWait / 10

// WaitBudget makes the requests of one socket share a single wait timeout. Later requests are stuck in the socket while
// an earlier one waits, so separate timeouts would add up. The budget refills while no request is waiting. Only the
// reading goroutine may use it.
type WaitBudget struct {
	fullAt time.Time
}

// Admit is [Controller.Admit] with what is left of the request's Patience.
func (b *WaitBudget) Admit(ctx context.Context, c *Controller, r Request) (*Permit, error) {
	began := time.Now()
	spent := max(b.fullAt.Sub(began), 0)
	left := max(r.Patience-spent, 0)
	r.Patience = max(left, minWait)
	permit, err := c.Admit(ctx, r)
	now := time.Now()
	b.fullAt = now.Add(spent + min(now.Sub(began), left))
	return permit, err
}
