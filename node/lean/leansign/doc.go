// Package leansign verifies the signatures of LeanMessage apps.
//
// An app's own server authorizes an action by signing a line of text that describes it, using HMAC-SHA1 with the app's
// master key. The client sends the signature with its command. SDKs, samples and their versions differ in the details
// of that line, so [Check] accepts every documented or published form. [Sign] produces the documented one.
//
// REST requests authenticate the app instead, with a key or a digest of a key. See [Keys].
//
// The package is pure: the current time is an argument.
//
// Signatures are compared in constant time, and against all forms even after one has matched. A signature is valid for
// one app, one client and one action, except where the protocol itself gives two actions the same line:
//
//   - A Start without members has the same line as a Login. For a Start with members, that form is accepted only if
//     Action.Loose is set.
//   - A Start whose only member is X has the same line that a published signer uses for reading the history of
//     conversation X. If an app signs any member list, its users can therefore get a history signature for any
//     conversation. The usual read permissions still apply.
//   - The parts of a line are not labeled. If a nonce looks like a recent timestamp, it can be taken for the timestamp,
//     and the part before it for a member. The documented History form has the nonce first, so it can then pass as a
//     Start whose only member is X. Signers should use nonces that are not numbers.
package leansign
