// Package session serves one client connection on a node: sign-in, requests and pushed events.
//
// A [Session] owns a connection. [Session.Serve] is its read loop: it decodes frames and passes requests to the
// [Backend], which responds later from any goroutine. There is no permanent writer goroutine. The first queued frame
// starts one, which drains the queue in as few writes as possible and exits. So an idle session costs one goroutine.
//
// Invariants:
//
//   - Before sign-in, a client can make the node hold only one small frame, for ten seconds.
//   - The send queue is bounded. A response always fits, because requests in flight are limited and the node stops
//     reading from a client that does not read its responses. A push that does not fit is refused, and the session
//     catches up once the queue has drained.
//   - A request always runs as the session's user, never as a user named in the request.
package session
