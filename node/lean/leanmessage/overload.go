package leanmessage

import (
	"time"

	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/wire/leanpb"
)

// admissionTimeout is how long a command waits for admission. The protocol has no retry-after, and the SDKs pass any
// error on to the app, so the wait is as long as their 10 s timeout allows.
const admissionTimeout = 3 * time.Second

// awaitAdmission waits for a command's turn at the node's admission controller. The permit may be nil.
//
// Later commands wait in the socket meanwhile, so they share one wait budget with this command. Otherwise the fourth in
// line would run after the SDK had already reported a timeout.
func (s *socket) awaitAdmission(c *client, rate rateClass, in *leanpb.GenericCommand) (*admission.Permit, *Error) {
	controller := s.door.opts.Admission
	r := admission.Request{App: c.app, User: c.user, Class: admission.Reads, Patience: admissionTimeout}
	switch {
	case in.GetCmd() == leanpb.CommandType_read, in.GetDirectMessage().GetTransient(): // delayed, but never refused
		r.Class, r.Patience = admission.Signals, admission.MaxWait
		permit, _ := s.waits.Admit(c.life, controller, r)
		return permit, nil
	case rate == rateFree: // acknowledgements are merged
		return nil, nil
	case rate == rateSend:
		r.Class, r.Conversation = admission.Messages, in.GetDirectMessage().GetCid()
	}
	permit, err := s.waits.Admit(c.life, controller, r)
	if err != nil {
		return nil, errorf(CodeInternalError, admission.RefusalText)
	}
	return permit, nil
}
