import 'dart:async';
import 'dart:math';

import 'cancellation.dart';

export 'system/system.dart' show steadyMillis;

final _random = Random();

/// The device's clock. Tests replace it.
DateTime Function() wallClock = DateTime.now;

/// Reads the device's clock, which can jump. Durations need `steadyMillis`.
int nowMillis() => wallClock().millisecondsSinceEpoch;

/// Returns the pause after so many failures in a row. It doubles, and half of it is random.
Duration backoff(int failures, {int firstMillis = 20, int maxMillis = 2000}) {
  final most = min(firstMillis << (failures - 1).clamp(0, 16), maxMillis);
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
