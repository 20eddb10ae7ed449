package history

// Events of the call workload. Client is the call's unique data string, which identifies the call.
const (
	OpCallStart  Op = "call-start"  // the caller sends the invitation
	OpCallAnswer Op = "call-answer" // accept, reject or cancel; Text is the state that the request would give the invitee
	OpCallListed Op = "call-listed" // the call was still ringing at the end
	OpCallRecord Op = "call-record" // the final history has a record of the call; Text is the invitee's state
	OpCallsRead  Op = "calls-read"  // the last event: a final call rang, all calls were ended, and their records were read
)
