// Package httpfront routes the HTTP requests that arrive at a node's client port.
//
// A request passes three stages. The [StartupGate] answers it, or holds it back,
// until the node serves. [SplitWebSockets] takes out the WebSocket upgrades. The
// [Router] sends the rest to LeanCloud's REST API, to an app's file domain or to
// the node's own routes.
//
// A panic in a handler ends only its request. An error that arises outside an API's handlers, such as a panic or an
// unknown route, is written in that API's error format: see [WriteError].
package httpfront
