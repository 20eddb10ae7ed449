// Package data is the object store of an app: it saves, reads and searches documents of a
// class, such as accounts, file metadata, devices and the app's own classes.
//
// An object is one document in its own slot, and each change is one command there. So a [Save] is atomic, and nothing
// but a read spans several objects. A value that must be unique in its class, such as a username, has an entry of its
// own, which is claimed before the object gets the value.
//
// The class rules "unique" and "autoIncrement" are enforced here, below every frontend. An object
// claims each of its index keys in the same way. One that already shares a key with another is
// recorded as a duplicate instead: see [Indexer].
//
// Invariants:
//
//   - To a caller who may not read an object, it does not exist.
//   - An object's secrets are returned only to the node itself.
package data
