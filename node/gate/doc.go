// Package gate runs interceptors, such as word filters and an app's before-hooks, that may
// refuse or change a user's action before it takes effect. A [Gate] is an interceptor, and a
// [Line] is an app's chain of them.
//
// Invariants:
//
//   - An app without interceptors has no chain, and its messages cost nothing extra.
//   - Interceptors run one after another. The first refusal ends the chain.
//   - One user's actions in one conversation leave the chain in the order of their arrival,
//     however long the interceptors take.
package gate
