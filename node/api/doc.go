// Package api gives the requests of the native protocol a form in HTTP and JSON, for an app's
// own servers: its operations, their JSON, and the OpenAPI document. All of it is made of
// wire/quorate.proto, so the two cannot differ. It holds nothing, and does no request.
package api
