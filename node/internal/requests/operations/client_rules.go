package operations

// Order says how a client keeps a request in order with others, and whether it gives it an
// idempotency key. The client libraries are generated from it.
//
// A value other than the constants below names a queue. Its requests have no idempotency key, and the last one wins. A
// client sends the requests of one queue one at a time.
type Order string

// The orders that are not queues.
const (
	ByConversation Order = "conversation" // a command, numbered in its conversation's counter
	ByUser         Order = "user"         // a command, numbered in the user's counter
	Unordered      Order = "free"         // it is safe to repeat, and has no number
)

// ClientOrder returns the row's Order, or its default.
func (op *Operation) ClientOrder() Order {
	switch {
	case op.Order != "":
		return op.Order
	case op.Command == nil:
		return Unordered
	case op.message(op.NewRequest()).Descriptor().Fields().ByName("conversation") != nil:
		return ByConversation
	default:
		return ByUser
	}
}
