package state

import (
	"cmp"
)

// Priority determines which messages a chat room drops first when the room exceeds its limit of messages per second.
// The numeric values match the protocol's. A message's priority is stored as a flag (a [Trait]).
type Priority uint8

// The priorities.
const (
	PriorityNormal Priority = iota
	PriorityHigh
	PriorityLow
	PriorityLowest
)

// Trait returns the trait that stores the priority, or 0 for the normal one.
func (p Priority) Trait() Trait {
	if p == PriorityNormal || p > PriorityLowest {
		return 0
	}
	return TraitHighPriority << (p - PriorityHigh)
}

// Priority returns the priority among the traits.
func (t Trait) Priority() Priority {
	for p := PriorityHigh; p <= PriorityLowest; p++ {
		if t&p.Trait() != 0 {
			return p
		}
	}
	return PriorityNormal
}

// Priority returns the priority of the message to be sent.
func (c *SendMessage) Priority() Priority {
	if c.More == nil {
		return PriorityNormal
	}
	return c.More.Traits.Priority()
}

// SetPriority gives a priority to a message that has none yet.
func (c *SendMessage) SetPriority(p Priority) {
	if p != PriorityNormal {
		c.More = cmp.Or(c.More, new(SendMore))
		c.More.Traits |= p.Trait()
	}
}

// Priority returns the message's priority.
func (m *Message) Priority() Priority {
	if m.More == nil {
		return PriorityNormal
	}
	return m.More.Traits.Priority()
}

// SetTransientPriority sets the priority of a new transient message, one that is delivered but not stored. It also sets
// Receipt if the priority is high. A transient message has no receipts, so Receipt is free for this use, and nodes of
// all releases read it as a high priority.
func (m *Message) SetTransientPriority(p Priority) {
	if m.Receipt = p == PriorityHigh; p != PriorityNormal {
		m.changeMore().Traits |= p.Trait()
	}
}
