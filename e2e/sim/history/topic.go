package history

// Calls of the community workload. These events have neither User nor Conversation, so the log checkers skip them. A
// list of replies is stored as their texts, separated by spaces.
const (
	OpThreadReply Op = "thread-reply" // Text is the reply, which is sent once
	OpThreadRead  Op = "thread-read"  // a strong read; on success, Text lists the replies
	OpThreadCount Op = "thread-count" // a strong read; on success, Text is the root message's reply count
	OpTopicBan    Op = "topic-ban"    // Text is the Client that is permanently banned from the community
	OpTopicHeard  Op = "topic-heard"  // Text lists the replies that were delivered to a reader
)
