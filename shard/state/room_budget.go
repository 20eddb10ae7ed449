package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// OverBudget is the text with which a chat room refuses a message that exceeds its budget. The budget is the room's
// limit of messages a second.
const OverBudget = "the room is over its message budget, and has dropped this"

// BudgetUse is a leaky bucket that drains at the rate of a room's budget. A message is accepted only while the bucket's
// level is below a threshold, and a higher priority has a higher threshold. Under overload the level stays above the
// lower thresholds, so the highest priorities get the whole rate.
type BudgetUse struct {
	Level  int64 // in thousandths of a message
	Millis int64 // when the bucket had that level
}

// Spend adds one message to the bucket, at the time now (in milliseconds). It returns false, and adds nothing, if the
// bucket is too full for the message's priority.
func (u *BudgetUse) Spend(perSecond uint32, p Priority, now int64) bool {
	burstMillis := [...]int64{PriorityLowest: 250, PriorityLow: 500, PriorityNormal: 1000, PriorityHigh: 2000}[p]
	const emptyAfterMillis = 3000 // the bucket is empty after this time, even if the budget was lowered meanwhile
	rate, elapsed := int64(perSecond), min(max(now-u.Millis, 0), emptyAfterMillis)
	level := max(min(u.Level, emptyAfterMillis*rate)-elapsed*rate, 0)
	if level >= burstMillis*rate {
		return false
	}
	u.Level, u.Millis = level+1000, now
	return true
}

// isSubjectToBudget reports whether a budget, if there is one, applies to the user. The app and the owner are exempt.
func (c *conversation) isSubjectToBudget(user wire.UserID) bool {
	return !c.info.Policy.Members && user != "" && user != c.info.Creator
}

// checkBudget refuses a message that exceeds a room's budget. Otherwise it returns the room's settings with the message
// added to their bucket, or nil if no budget applies. The caller saves the settings after all other checks have passed.
//
// The refusal has no retry time. Given a retry time, clients would queue the messages that the room is trying to shed.
func (c *conversation) checkBudget(t *txn, actor wire.UserID, p Priority) (*roomSettings, kernel.Result) {
	if !c.isSubjectToBudget(actor) {
		return nil, kernel.Result{}
	}
	t.KeyBuf = c.scope.Key(t.KeyBuf[:0], tableRoomSettings)
	value := t.Get(t.KeyBuf)
	if value == nil {
		return nil, kernel.Result{}
	}
	s := new(roomSettings)
	if !readRow(t, value, s) || s.Budget == 0 {
		return nil, kernel.Result{}
	}
	s.Use.Millis = t.unlessFuture(s.Use.Millis)
	if !s.Use.Spend(s.Budget, p, t.Stamp) {
		return nil, kernel.Refuse(kernel.TooSoon, OverBudget)
	}
	return s, kernel.Result{}
}

// applyRateLimits applies the room's budget and slow mode (a minimum interval between one user's messages). If both
// allow the message, they count it as sent. applyRateLimits must therefore be the last check of a send.
func (c *conversation) applyRateLimits(t *txn, actor wire.UserID, p Priority) kernel.Result {
	spent, r := c.checkBudget(t, actor, p)
	if r.Refusal == kernel.None {
		r = c.enforceSlowMode(t, actor)
	}
	if r.Refusal == kernel.None && spent != nil {
		spent.save(t, c)
	}
	return r
}
