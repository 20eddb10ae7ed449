// Package api gives the requests of the native protocol a form in HTTP and JSON, for an app's
// own servers: its operations, their JSON, the OpenAPI document and the reference page. Fields and
// descriptions come from wire/quorate.proto, so they cannot differ from the protocol. It runs no request.
package api
