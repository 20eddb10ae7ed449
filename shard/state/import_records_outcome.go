package state

// Remarks about a record of [ImportRecords] that names something that does not exist.
const (
	RemarkNoConversation = "its conversation is not here"
	RemarkNoMessage      = "there is no such message"
	RemarkNoThread       = "the first message of its thread is missing, so it is imported as an ordinary message"
	RemarkNoReplyTo      = "the message that it answers is missing, so it is imported without the reference"
)
