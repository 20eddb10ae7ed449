// Package leanrest is the protocol frontend for LeanCloud's REST API under /1.1 and
// /1.2. App servers call it, and clients for a few queries.
//
// The route table (routes.go) declares for each route who may call it, which feature
// the app must have switched on, its rate limit, its parameters, its answer and its
// handler. The OpenAPI document is generated from the same table. A request is admitted
// (app, key, size, rate, session), handled, and answered with JSON. An error is
//
//	{"code":4401,"error":"for people"}
//
// with LeanCloud's codes. The package stores nothing: every change and query goes
// through [frontend.Host].
//
// What always holds: nothing is done before the request has shown a key of its app.
// What only the app's server may do needs the master key. A path without a route is
// answered with an error, never with an empty success.
package leanrest
