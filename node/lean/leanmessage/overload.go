package leanmessage

import (
	"time"

	"github.com/quorate/quorate/node/internal/admission"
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
	controller, began := s.door.opts.Admission, time.Now()
	spent := max(s.patientAt.Sub(began), 0)
	defer func() {
		now := time.Now()
		s.patientAt = now.Add(min(spent+now.Sub(began), overloadPatience))
	}()
	r := admission.Request{App: c.app, User: c.user, Class: admission.Reads, Patience: overloadPatience - spent}
	switch {
	case in.GetCmd() == leanpb.CommandType_read, in.GetDirectMessage().GetTransient(): // these are only delayed
		r.Class, r.Patience = admission.Signals, admission.MaxWait
		permit, _ := controller.Admit(c.life, r)
		return permit, nil
	case rate == rateFree: // acknowledgements are merged
		return nil, nil
	case rate == rateSend:
		r.Class = admission.Messages
	}
	permit, err := controller.Admit(c.life, r)
	if err != nil {
		return nil, errorf(CodeInternalError, admission.RefusalText)
	}
	return permit, nil
}
