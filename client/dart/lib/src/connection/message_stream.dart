import 'dart:collection';

import '../cancellation.dart';
import '../exception.dart';
import '../streams.dart';
import '../waiting.dart';
import '../wire/message.dart';

/// How much a stream holds before it pauses. It continues when half of that is read.
const _maxBufferedBytes = 4 << 20;

/// Estimates the memory of a decoded message or event beyond its encoded size.
const _messageOverhead = 512;

/// The next part of a [MessageStream].
final class MessageBatch {
  /// Creates a batch.
  const MessageBatch({required this.messages, required this.cursor, this.gap = false});

  /// The new messages. It is empty if only the cursor has moved.
  final List<Message> messages;

  /// The position after these messages.
  ///
  /// Store it after processing them, to resume in another process.
  final String cursor;

  /// Whether a cursor had expired, so that earlier messages were skipped.
  ///
  /// They are still in the history.
  final bool gap;
}

/// The new messages of all the user's chats, including topics, thread replies and the user's own.
/// A streamed message arrives when it ends, with its whole text.
///
/// Each conversation's messages arrive in order and once, also across
/// reconnects, for one reader. A slow reader pauses the stream.
abstract interface class MessageStream {
  /// The position after the last delivered batch, or before that, where the stream began.
  String get cursor;

  /// The results of [next].
  ///
  /// They are done when this stream or the client is closed. Cancelling them closes this stream.
  Stream<MessageBatch> get batches;

  /// Waits for the next batch. The first is ready at once, and cancelling the wait loses none.
  ///
  /// It fails if the client has ended or the stream cannot be resumed.
  Future<MessageBatch> next({Cancellation? cancel});

  /// Ends the stream, and discards its unread batches.
  void close();
}

/// A message stream, with the side that the client fills.
final class MessageQueue implements MessageStream {
  /// The function is called when the stream pauses, continues or ends.
  MessageQueue(this.cursor, this._onChange) : received = cursor;

  final void Function(MessageQueue) _onChange;
  final _queue = Queue<(MessageBatch, int bytes)>();
  final _changed = Condition();
  int _bytes = 0;

  /// The cursor after the queued batches.
  String received;

  /// Whether the first event has arrived.
  bool isOpen = false;
  bool isPaused = false;
  QuorateException? error;

  @override
  String cursor;

  @override
  late final Stream<MessageBatch> batches = pullStream(
    wait: (listening) => wait(listening)
        .then((_) => true)
        .onError<QuorateException>((_, _) => false, test: (error) => error == closedByCaller),
    take: _take,
    onEnd: close,
  );

  @override
  Future<MessageBatch> next({Cancellation? cancel}) async {
    for (;;) {
      await wait(cancel);
      if (_take() case final batch?) return batch;
    }
  }

  @override
  void close() {
    _queue.clear();
    fail(closedByCaller);
    error = closedByCaller;
  }

  /// Waits until a batch is queued.
  Future<void> wait(Cancellation? cancel) async {
    cancel?.throwIfCancelled();
    while (_queue.isEmpty) {
      if (error case final error?) throw error;
      await _changed.wait(cancel);
    }
  }

  void push(NewMessages event) {
    if (event.messages.isEmpty && !event.gap) {
      if (isOpen && event.cursor == received) return;
      if (!isOpen) cursor = event.cursor;
    }
    final bytes = event.toBytes().length + (1 + event.messages.length) * _messageOverhead;
    _queue.add((
      MessageBatch(messages: event.messages, cursor: event.cursor, gap: event.gap),
      bytes,
    ));
    _bytes += bytes;
    received = event.cursor;
    isOpen = true;
    isPaused = _bytes >= _maxBufferedBytes;
    if (isPaused) _onChange(this);
    _changed.notify();
  }

  /// Ends the stream. What is queued is still delivered.
  void fail(QuorateException cause) {
    if (error != null) return;
    error = cause;
    _onChange(this);
    _changed.notify();
  }

  MessageBatch? _take() {
    if (_queue.isEmpty) return null;
    final (batch, bytes) = _queue.removeFirst();
    _bytes -= bytes;
    cursor = batch.cursor;
    if (isPaused && _bytes <= _maxBufferedBytes / 2) {
      isPaused = false;
      _onChange(this);
    }
    return batch;
  }
}
