// Package pb has the frames of the native protocol. All but chats.go is generated from
// wire/quorate.proto: run "make generate" after a change of the schema.
package pb
