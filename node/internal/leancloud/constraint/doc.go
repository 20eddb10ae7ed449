// Package constraint parses the unique indexes and auto-increment columns of a class, and derives
// an object's index keys. It is pure: package data enforces the result.
//
// Two objects violate an index exactly when they share a key. Keys are stored, so the way that
// they are derived must never change. Missing values and arrays follow MongoDB, as at LeanCloud.
package constraint
