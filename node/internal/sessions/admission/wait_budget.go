package admission

import (
	"context"
	"time"
)

// minPatience still slows down a socket whose budget is spent.
const minPatience = MaxWait / 10

// WaitBudget makes the requests of one socket share their patience. Those behind a waiting request wait
// in the socket, so the delays would add up. The budget refills while the socket is not kept waiting.
// Only the reading goroutine may use it.
type WaitBudget struct {
	fullAt time.Time
}

// Admit is [Controller.Admit] with what is left of the request's Patience.
func (b *WaitBudget) Admit(ctx context.Context, c *Controller, r Request) (*Permit, error) {
	began := time.Now()
	spent := max(b.fullAt.Sub(began), 0)
	left := max(r.Patience-spent, 0)
	r.Patience = max(left, minPatience)
	permit, err := c.Admit(ctx, r)
	now := time.Now()
	b.fullAt = now.Add(spent + min(now.Sub(began), left))
	return permit, err
}
