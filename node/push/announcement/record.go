package announcement

import (
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/wire"
)

// MaxDevices is how many devices an announcement can name by their tokens.
const MaxDevices = 500

// mostErrors is how many different reasons a record keeps.
const mostErrors = 10

// Order is what an app wants to be announced. It is stored as JSON: fields are only ever added.
type Order struct {
	Name string          `json:"name"` // by which the app asks for it; several may share one
	Data json.RawMessage `json:"data"` // push data

	// Message names a message to all users, whose notification is sent instead of Data. It needs format level 22.
	Message wire.MessageID `json:"message,omitempty"`

	Where json.RawMessage `json:"where,omitempty"` // a query about the rows of devices; none: all
	To    Named           `json:"to,omitzero"`     // in its place

	At    int64 `json:"at,omitempty"`   // not before, in milliseconds since 1970
	Until int64 `json:"until"`          // and not from then on
	Rate  int   `json:"rate,omitempty"` // devices a second; 0: as fast as services take it

	Sandbox bool   `json:"sandbox,omitempty"` // of Apple
	Topic   string `json:"topic,omitempty"`
	Team    string `json:"team,omitempty"`
	Channel string `json:"channel,omitempty"` // of notifications on Android
}

// Named are devices of one kind that need no rows.
type Named struct {
	Type    string   `json:"type"`
	Vendor  string   `json:"vendor,omitempty"`
	Profile string   `json:"profile,omitempty"`
	Tokens  []string `json:"tokens"`
}

// Progress is how far an announcement has come. It is stored as an Order is.
type Progress struct {
	Begun bool            `json:"begun,omitempty"`
	Lanes map[string]Lane `json:"lanes,omitempty"` // by the services that are not done with it

	Devices int      `json:"devices,omitempty"` // that a service was asked for
	Sent    int      `json:"sent,omitempty"`
	Dead    int      `json:"dead,omitempty"`
	Errors  []string `json:"errors,omitempty"`
}

// Lane is the place of one service among the devices: one that is down holds up no other.
type Lane struct {
	After string `json:"after,omitempty"` // the id of a device's row
	Due   int64  `json:"due,omitempty"`   // of the next page, in milliseconds since 1970
	Tries int    `json:"tries,omitempty"` // of that page
	Why   string `json:"why,omitempty"`   // it waits
}

// Record is an announcement, and what has become of it.
type Record struct {
	Order
	Progress

	ID               string // a number that JavaScript keeps whole
	Created, Updated int64
	version          uint64
}

// Due says when there is something to do, in milliseconds since 1970; 0: it is done.
func (r *Record) Due() int64 {
	switch {
	case !r.Begun:
		return max(r.At, 1)
	case len(r.Lanes) == 0:
		return 0
	}
	due := r.Until
	for _, lane := range r.Lanes {
		due = min(due, max(lane.Due, 1))
	}
	return due
}

// Begin gives each service a lane, unless it has begun.
func (p *Progress) Begin(services []string) {
	if p.Begun {
		return
	}
	p.Begun, p.Lanes = true, map[string]Lane{}
	for _, kind := range services {
		p.Lanes[kind] = Lane{}
	}
}

// Count counts a device.
func (p *Progress) Count(sent, dead bool) {
	p.Devices++
	if sent {
		p.Sent++
	}
	if dead {
		p.Dead++
	}
}

// Blame keeps why some devices were not sent it, if there is a reason.
func (p *Progress) Blame(reason string) {
	if reason != "" && len(p.Errors) < mostErrors && !slices.Contains(p.Errors, reason) {
		p.Errors = append(p.Errors, reason)
	}
}

// End gives up.
func (p *Progress) End(reason string) {
	p.Blame(reason)
	p.Errors, p.Lanes = p.Troubles(), nil
}

// Troubles says why devices were not sent it, or not yet.
func (p *Progress) Troubles() []string {
	all := slices.Clone(p.Errors)
	for _, lane := range p.Lanes {
		if lane.Why != "" {
			all = append(all, lane.Why)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
