// Package people manages the user accounts of an app: sign-up, login, sessions, passwords
// and verification codes. An account is an object of the class [Class]. Its username, e-mail
// address, phone number and third-party logins are each unique in the app.
//
// draft.go turns a request's columns into a change of an account. The operations are in
// signup.go, login.go, session_token.go, verification_codes.go and their neighbours. WeChat login
// (wechat.go) and mail through SMTP (mail.go) are built in. The app's own server sends other codes
// and verifies other logins; see webhook.go.
//
// Invariants:
//
//   - Passwords, session tokens and third-party credentials are stored as secrets of the object. Its columns hold only
//     their digests, for lookups, and the digests are never returned.
//   - A password change ends all the user's sessions, including messaging sessions, and returns a new one.
//   - Anybody can claim an address. The first sign-in with it revokes all other access to the account, unless the
//     caller also has the password or a session. A phone number that was proved earlier gives access again once its
//     owner has also presented the new password. See account_takeover.go.
//   - Only a few passwords are hashed at a time, which bounds memory use.
//   - Failed logins are counted across all nodes, in bounded memory; see attempt_counter.go.
package people
