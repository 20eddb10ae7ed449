package history

// Events of the login workload. Client identifies the login, and Text is its user.
const (
	OpLogin    Op = "login"     // a device signs in with a new token
	OpKick     Op = "kick"      // the app or another device signs the login out
	OpOldToken Op = "old-token" // the device signs in again with this login's token; OK means that it was accepted
	OpLastWord Op = "last-word" // a final message is sent to the user; OK means that this login's client received it
	OpRunning  Op = "running"   // the login's client is still running at the end
)
