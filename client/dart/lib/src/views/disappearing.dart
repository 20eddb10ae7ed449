import 'dart:async';
import 'dart:math';

import '../cancellation.dart';
import '../connection/core.dart';
import '../wire/message.dart';
import 'apply_entry.dart';

/// Timers stand still while a phone sleeps, so the clock is read at least this often.
const _maxDelayMillis = 1000;

int? earliest(Iterable<int?> times) =>
    times.nonNulls.fold<int?>(null, (first, time) => min(first ?? time, time));

bool isDue(Message? message, int millis) =>
    message != null && message.disappearsMillis > 0 && message.disappearsMillis <= millis;

/// Returns when the first of some messages disappears, if any does.
int? nextDue(Iterable<Message> messages) =>
    earliest(messages.map((message) => message.disappearsMillis).where((millis) => millis > 0));

/// Drops the messages whose time is over, and the quotes of them.
List<Message> withoutDue(List<Message> messages, int millis) {
  final gone = {
    for (final message in messages)
      if (isDue(message, millis)) message.seq,
  };
  if (gone.isEmpty) return messages;
  return withoutQuotesOf(messages.where((message) => !gone.contains(message.seq)), gone);
}

/// With a connection, the cluster then sends the right preview.
Chat withoutDuePreview(Chat chat, int millis) =>
    isDue(chat.last, millis) ? chat.copyWith(last: () => null) : chat;

/// Calls back at a time of the cluster's clock, with or without a connection.
final class DueTimer {
  DueTimer(this._core, this._scope, this._onDue) {
    _scope.onCancel((_) => _timer?.cancel());
  }

  final Core _core;
  final Cancellation _scope;
  final void Function() _onDue;
  Timer? _timer;

  /// Replaces the time. Null is never.
  void set(int? millis) {
    _timer?.cancel();
    if (millis == null || _scope.isCancelled) return;
    _timer = Timer(
      Duration(milliseconds: (millis - _core.serverMillis).clamp(0, _maxDelayMillis)),
      () => _core.serverMillis < millis ? set(millis) : _onDue(),
    );
  }
}
