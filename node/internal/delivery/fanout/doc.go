// Package fanout propagates the changes of small conversations to their members' chat lists. See
// docs/design/chat-list.md.
//
// After each Raft entry, the conversation's leader computes each member's update and sends it to the leader of
// the member's slot, which passes it to the member's sessions. A second or two later it stores the
// members' rows in batches, and clears the conversation's dirty mark.
//
// What always holds:
//
//   - A mark is cleared only when every change up to it is stored in the members' slots. All else here
//     is soft state, which a new leader rebuilds from the marks.
//   - Any update may be lost. A watch notices that when the row is stored. A change of either leader
//     repeats the updates that are not stored yet.
//   - Apply never waits for this package, and each queue has a bound in bytes.
package fanout
