package leanmessage

import (
	"time"

	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/wire/leanpb"
)

// overloadPatience is how long a command waits for its turn. The protocol has no retry time, and the
// SDKs pass an error on to the app, so it is as long as their timeout of 10 s allows.
const overloadPatience = 3 * time.Second

// awaitAdmission waits for a command's turn at the node's admission controller. The permit may be nil.
//
// The commands behind it wait in the socket meanwhile, so they share its patience. Otherwise the fourth
// would run after the SDK has reported a timeout.
func (s *socket) awaitAdmission(c *client, rate rateClass, in *leanpb.GenericCommand) (*admission.Permit, *Error) {
	controller := s.door.opts.Admission
	r := admission.Request{App: c.app, User: c.user, Class: admission.Reads, Patience: overloadPatience}
	switch {
	case in.GetCmd() == leanpb.CommandType_read, in.GetDirectMessage().GetTransient(): // these are only delayed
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
