import 'dart:math';

import '../wire/message.dart';
import 'lane.dart';

/// How many logs are remembered. The next read of a forgotten one is strong.
const _maxLogs = 16384;

/// The highest offset that the client has seen of each log.
///
/// Reads ask for at least that, so they never go back, whichever node responds.
final class Seen {
  final _offsets = <String, int>{};

  /// Returns 0 for an unknown log, which asks for a strong read.
  int operator [](String log) => _offsets[log] ?? 0;

  void note(String log, int offset) {
    if (offset <= this[log]) return;
    _offsets
      ..remove(log)
      ..[log] = offset;
    if (_offsets.length > _maxLogs) _offsets.remove(_offsets.keys.first);
  }

  void noteBatch(LogBatch batch) =>
      note(batch.log?.conversation ?? '', max(batch.upto, batch.last));

  void noteChats(List<Chat> chats) {
    for (final chat in chats) {
      note(chat.conversation, chat.lastOffset);
    }
  }

  void noteResponse(Operation<WireMessage> operation, Response response) {
    switch (response) {
      case Response(:final conversation?):
        note(conversation.id, conversation.lastOffset);
      case Response(:final messages?):
        note(operation.target, messages.lastOffset);
      case Response(:final log?):
        noteBatch(log);
      case Response(:final chats?):
        noteChats(chats.chats);
      case Response(:final unreads?):
        for (final unread in unreads.unreads) {
          note(unread.conversation, unread.lastOffset);
        }
      case Response(done: Done(:final offset)) ||
          Response(sent: Sent(:final offset)) ||
          Response(appended: Appended(:final offset)):
        if (operation.countingLog case final log?) note(log, offset);
    }
  }
}
