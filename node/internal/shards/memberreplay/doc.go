// Package memberreplay repairs users' conversation lists from the member lists of conversations.
//
// A conversation's shard sends each membership to the user's shard through its outbox, and deletes the outbox row once
// it is delivered. After an accepted data loss, or the restore of a single conversation, the user's shard may lack the
// membership. Replaying a membership that the user's shard already has changes nothing.
//
// Blocks and the entries of unique conversations also go through the outbox, but are not replayed.
package memberreplay
