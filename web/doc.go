// Package web is the server of the demo chat, which "quorate dev" runs: the built
// page of web/demo, and what an app's own server would do for it. It signs
// tokens, and stores pictures with the app's key.
//
// It signs a token for any user, without a password, and lets the page kill nodes.
// So nodes serve only the page, and these always hold:
//
//   - It listens on loopback alone.
//   - It answers only requests that name it by a loopback name: a foreign page
//     gets nothing by pointing a domain of its own at 127.0.0.1.
//   - It refuses what pages of other origins post, lets none read an answer, and
//     is shown in nobody's frame.
//   - It works while any node does.
//
// The TypeScript client, which the page is built on, is in web/client.
package web
