import '../wire/message.dart';

/// Orders chats as the cluster does: pinned ones first, then the later activity, then the higher
/// id.
int compareChats(Chat a, Chat b) {
  if (a.pinned != b.pinned) return a.pinned ? -1 : 1;
  final byActivity = b.activeMillis.compareTo(a.activeMillis);
  return byActivity != 0 ? byActivity : b.conversation.compareTo(a.conversation);
}
