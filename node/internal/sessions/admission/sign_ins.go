package admission

import (
	"context"
	"time"

	"github.com/quorate/quorate/wire"
)

// SignIns admits the sign-ins of all protocols through a [Controller]. A nil SignIns admits everybody.
//
// LeanMessage cannot send a retry time. Its frontend instead holds a reconnecting client's socket open for that time,
// at most 7.5 s, and then closes it. A client's first sign-in gets error 4200.
//
// The app's own sessions and operator keys skip the queue. The sign-ins of a keyless edge are admitted
// by the storage nodes.
type SignIns struct {
	controller *Controller
	waves      *waves
}

// NewSignIns returns the admission of a node's sign-ins.
func NewSignIns(c *Controller) *SignIns { return &SignIns{controller: c, waves: newWaves()} }

// Admit is AdmitUser for an unknown user. It is part of the released API, through leanmessage.Options.
func (s *SignIns) Admit(ctx context.Context, app wire.AppID) (done func(), _ error) {
	permit, err := s.AdmitUser(ctx, app, "", 0)
	return permit.Release, err
}

// AdmitUser is [Controller.Admit] for a sign-in.
func (s *SignIns) AdmitUser(ctx context.Context, app wire.AppID, user wire.UserID, maxWait time.Duration) (*Permit, error) {
	if s == nil {
		return nil, nil // a nil permit is valid
	}
	s.waves.await(ctx)
	return s.controller.Admit(ctx, Request{App: app, User: user, Class: SignIn, Patience: maxWait})
}

// Metrics returns the current counts.
func (s *SignIns) Metrics() Metrics {
	return s.controller.signIns.metrics(s.controller.queue.waitingOf(SignIn))
}
