package history

// The sends of one user and their exports, which never overlap. Only successes are recorded.
const (
	OpExportedSend Op = "exported-send" // Text is the message's
	OpExport       Op = "export"        // Text is messages.json
)
