package history

// What happens around the bot of a run. These events have neither User nor Conversation.
const (
	OpBotAsk     Op = "bot-ask"     // Text: a question, which is sent once
	OpBotAnswers Op = "bot-answers" // a strong read; with OK Text: the answers that are not recalled, separated by spaces
)
