import 'dart:async';
import 'dart:math';

import 'cancellation.dart';

final _random = Random();

/// Ages are measured in wall time, because the monotonic clock stands still while a phone sleeps.
int nowMillis() => DateTime.now().millisecondsSinceEpoch;

/// Returns the pause after so many failures in a row.
///
/// It doubles from 20 ms to 2 s, and half of it is random.
Duration backoff(int failures) {
  final most = min(20 << (failures - 1).clamp(0, 7), 2000);
  return Duration(milliseconds: most ~/ 2 + _random.nextInt(most ~/ 2 + 1));
}

/// Waits, and throws at the cancellation.
Future<void> pause(Duration time, Cancellation cancel) => Condition().wait(cancel, timeout: time);

/// Lets tasks wait for a change.
final class Condition {
  final _waiters = <Completer<bool>>{};

  /// Returns true at the next [notify], and false after the timeout. Throws at the cancellation.
  Future<bool> wait(Cancellation? cancel, {Duration? timeout}) async {
    cancel?.throwIfCancelled();
    final waiter = Completer<bool>();
    _waiters.add(waiter);
    void giveUp() {
      if (_waiters.remove(waiter)) waiter.complete(false);
    }

    final timer = timeout == null ? null : Timer(timeout, giveUp);
    final remove = cancel?.onCancel((_) => giveUp());
    final notified = await waiter.future;
    timer?.cancel();
    remove?.call();
    cancel?.throwIfCancelled();
    return notified;
  }

  void notify() {
    for (final waiter in _waiters) {
      waiter.complete(true);
    }
    _waiters.clear();
  }
}

/// Runs tasks one at a time, in the order of the calls.
final class Mutex {
  Future<void> _last = Future.value();

  /// Completes when the tasks so far are over. It never fails.
  Future<void> get idle => _last;

  Future<T> run<T>(Future<T> Function() task) {
    final result = _last.then((_) => task());
    _last = result.then<void>((_) {}, onError: (Object _) {});
    return result;
  }
}
