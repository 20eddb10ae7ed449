package history

// Events of the streaming message workload. Text is always the message's whole text.
const (
	OpStreamWrite  Op = "stream-write"  // an append; Text is the result if it succeeds
	OpStreamShown  Op = "stream-shown"  // a reader's timeline has changed
	OpStreamStored Op = "stream-stored" // what a strong read returns after the faults
)
