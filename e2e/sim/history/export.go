package history

// Events of the export workload. One user's sends and exports never overlap. Only successes are recorded.
const (
	OpExportedSend Op = "exported-send" // Text is the message's text
	OpExport       Op = "export"        // Text is the content of messages.json
)
