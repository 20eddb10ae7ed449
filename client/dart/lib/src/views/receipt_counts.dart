import '../cancellation.dart';
import '../connection/core.dart';
import '../wire/message.dart';

const _idsAtOnce = 100;

/// Tracks how many members have read the user's own messages in a timeline.
final class ReceiptCounts {
  ReceiptCounts(this._core, this._conversation, this._scope, this._onChange) {
    _core.receipts.listen(_scope, (receipt) {
      if (receipt.conversation == _conversation) _take([receipt]);
    });
  }

  final Core _core;
  final String _conversation;
  final Cancellation _scope;
  final void Function() _onChange;
  final _due = <String>{};

  /// Messages whose count may have fallen, as after an erasure. Other counts only grow.
  Set<String> _outdated = {};
  bool _isReading = false;

  /// By message id. It is replaced, never changed in place.
  Map<String, Receipt> counts = const {};

  /// Reads the counts of messages whose events may have been missed.
  void refresh(Iterable<Message> messages) {
    _due.addAll([
      for (final message in messages)
        if (message.asksReceipts && !message.recalled && message.from == _core.user) message.id,
    ]);
    if (_due.isEmpty || _isReading) return;
    _isReading = true;
    _core.background.spawn('read receipts', _readDue, scope: _scope);
  }

  /// Lets the next count of each message replace the current one, even if it is lower.
  void invalidate() => _outdated = counts.keys.toSet();

  /// Forgets the counts of messages before a sequence number, or all.
  void dropBefore(int? seq) {
    bool isOld(Receipt receipt) => seq == null || receipt.seq < seq;
    if (!counts.values.any(isOld)) return;
    final kept = Map.of(counts)..removeWhere((_, receipt) => isOld(receipt));
    counts = Map.unmodifiable(kept);
  }

  Future<void> _readDue() async {
    try {
      while (_due.isNotEmpty) {
        final request = GetReceipts(
          conversation: _conversation,
          ids: _due.take(_idsAtOnce).toList(),
        );
        _due.removeAll(request.ids);
        _take((await _core.call(request, cancel: _scope)).receipts);
      }
    } finally {
      _isReading = false;
    }
  }

  void _take(List<Receipt> receipts) {
    counts = Map.unmodifiable({
      ...counts,
      for (final receipt in receipts)
        if (_outdated.remove(receipt.id) || receipt.read >= (counts[receipt.id]?.read ?? 0))
          receipt.id: receipt,
    });
    _onChange();
  }
}
