package gate

import (
	"slices"

	"github.com/quorate/quorate/wire"
)

// Stream describes a message whose body is the text of a stream so far.
type Stream struct {
	Open    bool // more text may follow
	Shown   int  // bytes of the body that readers already have, and that must not change
	Written int  // bytes that the writer has sent, including this request

	// Withheld is the text that an interceptor cut from the end of an open stream's body. It is presented again with
	// the next append.
	Withheld []byte
}

// WholeBody returns the body followed by any withheld text.
func (m *Message) WholeBody() []byte {
	if m.Stream == nil {
		return m.Body
	}
	return slices.Concat(m.Body, m.Stream.Withheld)
}

// MaxBodyBytes returns the size of the largest body that an interceptor may give the message.
func (m *Message) MaxBodyBytes() int {
	if m.Stream != nil && m.ID != "" {
		return wire.MaxStreamBytes
	}
	return wire.MaxBodyBytes
}
