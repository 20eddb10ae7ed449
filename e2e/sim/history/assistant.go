package history

// Events of the bot workload. They have neither User nor Conversation.
const (
	OpBotAsk     Op = "bot-ask"     // Text is a question, which is sent once
	OpBotAnswers Op = "bot-answers" // a strong read; on success, Text lists the answers that were not recalled, separated by spaces
)
