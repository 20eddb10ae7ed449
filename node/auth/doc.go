// Package auth says who a client is.
//
// A client signs in with a JSON Web Token, signed with HMAC-SHA-256 by its
// app's key, signing key or master key: subject the user, audience the app, an expiry at
// most a day ahead. An app key that is public (see [KeyIsPublic]) signs nothing. A token of the master key without a subject is the app
// itself, which may do everything in it. A node answers with a session token, signed with a key
// derived from the app's master key, so that every node can verify it and none
// has to remember it.
//
// An app may have several keys of each kind at a time. The present ones sign; all
// of them verify. Whoever has a master key can make session tokens too, and write
// into them what he likes. So a session rests on the key that is said to have
// signed its user in, and on each master key whose session tokens have brought him
// here: a token names them all, a node adds the one that the token was signed with,
// and hands the list on. When one of them is withdrawn, the session ends, and
// its tokens are refused.
//
// Older session tokens do not name all of them. They were made when an app had
// one key and one master key, those that it began with, so they count as resting on
// these. They are good until one of the two is withdrawn; then the client signs in
// anew, as after a day.
//
// What always holds: only HS256 is accepted, a token is good for one app and
// one user, and a wrong signature and an unknown app are refused alike. [Explain]
// names only the flaws that the token itself shows.
package auth
