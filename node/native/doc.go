// Package native exports the stages of the native protocol for programs that
// embed them: converting requests into commands and queries, and state into
// frames. Everything here forwards to node/internal/requests/operations, which has the
// table of requests and their handlers, or to internal/protocol.
package native
