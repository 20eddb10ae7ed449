import 'dart:async';

/// Stops the calls that it is passed to.
///
/// Calls retry until they have a response. [Future.timeout] only stops the
/// waiting, whereas this also stops the retries. A cancelled command may or
/// may not have run.
final class Cancellation {
  /// Creates one that waits for [cancel].
  Cancellation() : _timeout = null;

  /// Creates one that fails its calls with a [TimeoutException] after [timeout].
  Cancellation.after(Duration timeout) : _timeout = timeout;

  final Duration? _timeout;
  final _age = Stopwatch()..start();
  final _listeners = <Object, void Function(Exception)>{};
  Exception? _reason;

  /// It runs only while there are listeners, so it keeps no isolate alive.
  Timer? _timer;

  /// Whether it was cancelled, or its time is over.
  bool get isCancelled {
    if (_timeout != null && _age.elapsed >= _timeout) _expire();
    return _reason != null;
  }

  /// Fails its calls with the [reason], including later ones.
  void cancel([Exception reason = const CancelledException()]) {
    if (_reason != null) return;
    _reason = reason;
    _timer?.cancel();
    for (final key in _listeners.keys.toList()) {
      _listeners.remove(key)?.call(reason);
    }
  }

  void _expire() => cancel(TimeoutException('the call has timed out', _timeout));
}

/// What a call throws after [Cancellation.cancel].
final class CancelledException implements Exception {
  /// Creates an exception.
  const CancelledException();

  @override
  String toString() => 'CancelledException: the call was cancelled';
}

/// The client also bounds the lives of its sessions, views and timers with cancellations.
extension CancellationInternals on Cancellation {
  void throwIfCancelled() {
    if (isCancelled) throw _reason!;
  }

  /// Calls the listener once, possibly now. The result removes it.
  void Function() onCancel(void Function(Exception reason) listener) {
    if (isCancelled) {
      listener(_reason!);
      return () {};
    }
    final key = Object();
    _listeners[key] = listener;
    if (_timeout != null) _timer ??= Timer(_timeout - _age.elapsed, _expire);
    return () {
      _listeners.remove(key);
      if (_listeners.isNotEmpty) return;
      _timer?.cancel();
      _timer = null;
    };
  }

  /// Returns one that ends with this one or [other], and that must be cancelled after use.
  Cancellation child([Cancellation? other]) {
    final child = Cancellation();
    for (final parent in [this, ?other]) {
      final remove = parent.onCancel(child.cancel);
      child.onCancel((_) => remove());
    }
    return child;
  }

  /// Runs work with a [child].
  Future<T> within<T>(Cancellation? other, Future<T> Function(Cancellation) work) async {
    final both = child(other);
    try {
      return await work(both);
    } finally {
      both.cancel();
    }
  }

  /// Waits for work that cannot be stopped. After the cancellation, its outcome is dropped.
  Future<T> race<T>(Future<T> work) {
    final result = Completer<T>();
    final remove = onCancel(result.completeError);
    void finish(void Function() complete) {
      remove();
      if (!result.isCompleted) complete();
    }

    unawaited(
      work.then(
        (value) => finish(() => result.complete(value)),
        onError: (Object error, StackTrace trace) =>
            finish(() => result.completeError(error, trace)),
      ),
    );
    return result.future;
  }
}
