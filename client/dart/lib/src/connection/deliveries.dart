import 'dart:async';

import '../cancellation.dart';
import '../wire/message.dart';
import 'link.dart';

/// How many conversations one request can name.
const _maxReceipts = 100;

/// Gathers delivery receipts, and sends them together.
///
/// A refused one is not retried: the next message or reset of the chat list makes up for it.
final class Deliveries {
  Deliveries(this._link, Cancellation lifetime) {
    lifetime.onCancel((_) => _timer?.cancel());
  }

  /// Of the latest session. It names the user, and says how long to gather.
  Welcome welcome = const Welcome();

  final Link _link;
  final _pending = <String, int>{};

  /// The conversations that keep no receipts.
  final _unkept = <String>{};
  Timer? _timer;

  void noteEvents(Events events) {
    events.logs.forEach(_noteBatch);
    events.chats?.chats.forEach(_noteChat);
    for (final message in events.messages?.messages ?? const <Message>[]) {
      _note(message.conversation, message);
    }
  }

  void noteResponse(Operation<WireMessage> operation, Response response) {
    if (response.log case final batch?) _noteBatch(batch);
    response.chats?.chats.forEach(_noteChat);
    for (final message in response.messages?.messages ?? const <Message>[]) {
      if (operation is History) _note(operation.target, message);
    }
  }

  void _noteBatch(LogBatch batch) {
    for (final entry in batch.entries) {
      if (entry.message case final message?) _note(batch.log?.conversation ?? '', message);
    }
  }

  /// What was read was delivered, and needs no receipt.
  void _noteChat(Chat chat) {
    if (chat.last case final last? when last.seq > chat.readSeq) {
      _note(chat.conversation, last);
    } else if ((_pending[chat.conversation] ?? 0) <= chat.readSeq) {
      _pending.remove(chat.conversation);
    }
  }

  void _note(String id, Message message) {
    if (welcome.receiptDelayMillis == 0 || id.isEmpty || _unkept.contains(id)) return;
    if (message.from == welcome.user || message.seq <= (_pending[id] ?? 0)) return;
    _pending[id] = message.seq;
    _timer ??= Timer(Duration(milliseconds: welcome.receiptDelayMillis), () {
      _timer = null;
      while (_pending.isNotEmpty) {
        final seqs = Map.fromEntries(_pending.entries.take(_maxReceipts));
        seqs.keys.forEach(_pending.remove);
        _send(seqs).ignore();
      }
    });
  }

  Future<void> _send(Map<String, int> seqs) async {
    final done = await _link.call(MarkDelivered(seqs: seqs), giveUp: (_) => true);
    _unkept.addAll(done.skipped.map((skipped) => skipped.subject));
  }
}
