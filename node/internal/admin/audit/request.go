package audit

import (
	"net"
	"time"

	"github.com/quorate/quorate/internal/truncate"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Source says how a request without an operator key has arrived.
type Source uint8

// The sources.
const (
	BackEnd      Source = iota // an API that apps use in normal operation
	Interactive                // the same APIs, but probably from a person
	AppAdmin                   // the admin API
	ClusterAdmin               // the admin API, as the operator app
)

// Request describes a request to record.
type Request struct {
	Actor  Actor
	Source Source
	App    wire.AppID
	Effect Effect
	Action string // a route's pattern or an operation's name, never text from the caller
	Target Target
	Remote string // host:port
	// Repeated marks a change that one command sends many times. It is coalesced, as reads are.
	Repeated bool
}

// various stands for the values of requests that no longer get separate entries.
const various = "*"

// policy says how requests are coalesced.
type policy struct {
	class   state.AuditClass
	window  time.Duration // for which equal requests share an entry; 0: they never do
	targets int           // how many get their own entry in a window, for each key, address and action
}

const (
	shortWindow = time.Minute
	longWindow  = 10 * time.Minute
	fewTargets  = 20
	manyTargets = 1000
)

func (q *Request) policy() policy {
	p := policy{state.AuditOperatorReads, shortWindow, manyTargets}
	changes := q.Effect == Changes && !q.Actor.ReadOnly
	switch {
	case q.Actor.Kind == Unknown:
		return policy{state.AuditWrongKeys, shortWindow, fewTargets}
	case q.Actor.Kind == Token: // any user can claim to be the command line
		return policy{state.AuditTokens, shortWindow, fewTargets}
	case q.Actor.Moderates != "": // their many decisions must not push out the changes to the cluster
		p.class = state.AuditAppAdmin
	case q.Actor.Kind == Operator, q.Source == ClusterAdmin:
		if changes {
			p.class = state.AuditOperatorChanges
		}
	case q.Source == AppAdmin, q.Effect == Exports:
		p.class = state.AuditAppAdmin
	case q.Source == Interactive:
		p.class = state.AuditCommandLine
	default:
		return policy{state.AuditBackEnd, longWindow, fewTargets}
	}
	if changes && !q.Repeated {
		p.window = 0
	}
	return p
}

// stored returns the request as an entry has it. The port is left out, since each connection has another.
func (q *Request) stored(self wire.NodeID) state.AuditRequest {
	host, _, err := net.SplitHostPort(q.Remote)
	if err != nil {
		host = q.Remote
	}
	return state.AuditRequest{
		Actor: q.Actor.Name, ActorKind: q.Actor.Kind, KeyID: q.Actor.KeyID, App: q.App, Read: q.Effect != Changes && q.Effect != ChangesOwnKey,
		Action: q.Action, Target: string(q.Target), Remote: truncate.UTF8(host, maxValueBytes), Node: string(self),
	}
}
