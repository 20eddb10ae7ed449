package frontend

// NoEcho is the [state.Origin.Session] of a message that should not be pushed to its sender's own sessions. A back end
// requests that when it sends in the user's name. No session has this number.
//
// NoEcho is best effort, because a message that is read back from a log has no origin.
const NoEcho uint64 = 1 << 62
