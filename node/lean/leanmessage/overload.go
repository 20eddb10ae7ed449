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
func (c *client) awaitAdmission(controller *admission.Controller, rate rateClass, in *leanpb.GenericCommand) (*admission.Permit, *Error) {
	r := admission.Request{App: c.app, User: c.user, Class: admission.Reads, Patience: overloadPatience}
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
		return nil, errorf(CodeInternalError, "the cluster is overloaded: try again")
	}
	return permit, nil
}
