import 'dart:collection';
import 'dart:math';

import '../wire/message.dart';

/// How many entries wait for a slow reader. What does not fit is read from the log later.
const _maxQueued = 512;

/// How many pushed batches wait for the gap before them to be read.
const _maxEarly = 32;

/// Joins batches of a log, which arrive with gaps and duplicates, into one sequence of entries.
final class LogBuffer {
  LogBuffer(this.joined);

  final queue = Queue<LogEntry>();

  /// Everything up to here is queued or delivered.
  ///
  /// Null: the end of the log, which the node will name.
  int? joined;

  /// The log has to be read up to here, because pushes leave a gap.
  int mustRead = 0;

  /// The log is known to reach this offset.
  int last = 0;

  /// Nothing past it is for this user.
  int? stop;
  List<LogBatch> _early = [];

  /// Notes that a node pushes what comes [after] an offset.
  void begin(int after, int end) {
    joined ??= after;
    if (stop == null) {
      mustRead = max(mustRead, after);
      last = max(last, end);
    }
    _joinEarly();
  }

  /// Takes a batch. One that the reader has [requested] is queued even if the queue is full.
  void take(LogBatch batch, {bool requested = false}) {
    last = max(last, max(batch.upto, batch.last));
    if (batch.ended) {
      stop = last = batch.upto;
      mustRead = min(mustRead, batch.upto);
    }
    _place(batch, requested);
    _joinEarly();
  }

  void _place(LogBatch batch, bool requested) {
    final reached = joined ?? -1;
    final hasGap = batch.after > reached;
    final isFull = hasGap ? _early.length >= _maxEarly : !requested && queue.length >= _maxQueued;
    if (batch.behind || isFull) {
      mustRead = max(mustRead, batch.upto);
    } else if (hasGap) {
      _early.add(batch);
      mustRead = max(mustRead, batch.after);
    } else {
      queue.addAll(
        batch.entries.where((entry) => entry.offset > reached && entry.offset <= batch.upto),
      );
      joined = max(reached, batch.upto);
    }
  }

  void _joinEarly() {
    final batches = _early..sort((a, b) => a.after.compareTo(b.after));
    _early = [];
    for (final batch in batches) {
      _place(batch, false);
    }
  }
}
