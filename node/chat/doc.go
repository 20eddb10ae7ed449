// Package chat does the requests of the native protocol that take more than one shard: a
// user's list of chats, people and friends. And it keeps sessions told of chats and people.
//
// It holds no truth. What always holds:
//
//   - Whose word counts is asked: a conversation's shard for what a member sees of it, a
//     user's for who may see their presence.
//   - A page of chats costs what is on it, what is warm, and what has changed in the last seconds: see
//     docs/design/chat-list.md.
//   - A watch subscribes first and reads then, so no change falls between the two. Whenever it
//     may have missed something it reads what has changed, and sends a reset if it cannot tell what.
//   - A message stream sends each message once, in the order of its conversation, also across a resume.
//   - Once nothing changes any more, what a watch has sent equals a fresh read.
//   - A watch has a goroutine only while it has something to do.
package chat
