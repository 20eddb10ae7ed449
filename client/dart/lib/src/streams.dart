/// Turns the client's events into streams that never buffer without a bound.
library;

import 'dart:async';
import 'dart:collection';

import 'cancellation.dart';
import 'exception.dart';
import 'waiting.dart';
import 'wire/message.dart';

const _maxUnreadEvents = 4096;

/// A source of events, until a cancellation.
final class Signal<T> {
  /// The first [backlog] events wait for the first listener of [stream].
  Signal(this._lifetime, {int backlog = 0}) : _backlog = backlog;

  final Cancellation _lifetime;
  final _listeners = <void Function(T)>[];
  final _early = <T>[];
  int _backlog;

  /// For apps. Their code runs later, never inside the client's.
  late final Stream<T> stream = Stream.multi(isBroadcast: true, (controller) {
    final listening = _lifetime.child();
    final mailbox = _Mailbox(controller, listening);
    _early
      ..forEach(mailbox.add)
      ..clear();
    _backlog = 0;
    listen(listening, (event) {
      if (mailbox.queue.length < _maxUnreadEvents) return mailbox.add(event);
      mailbox.error = const QuorateException(
        Code.limit,
        'the listener is $_maxUnreadEvents events behind',
      );
      listening.cancel();
    });
  });

  /// For the client itself. The listener is called during [emit].
  void listen(Cancellation until, void Function(T) listener) {
    _listeners.add(listener);
    until.onCancel((_) => _listeners.remove(listener));
  }

  void emit(T event) {
    if (_early.length < _backlog) _early.add(event);
    for (final listener in _listeners.toList()) {
      listener(event);
    }
  }
}

/// A value that changes until it is closed.
final class Observable<T> {
  Observable(this._value);

  final _open = Cancellation();
  late final changes = Signal<T>(_open);
  T _value;

  /// Each listener gets the current value first. A slow one skips to the latest.
  late final Stream<T> stream = Stream.multi(isBroadcast: true, (controller) {
    final listening = _open.child();
    final mailbox = _Mailbox(controller, listening)..add(_value);
    changes.listen(listening, (value) {
      mailbox.queue.clear();
      mailbox.add(value);
    });
  });

  T get value => _value;

  set value(T next) {
    if (!_open.isCancelled) changes.emit(_value = next);
  }

  void close() => _open.cancel();
}

/// What one listener has not read yet.
final class _Mailbox<T> {
  _Mailbox(this._controller, this._listening) {
    _controller
      ..onResume = _schedule
      ..onCancel = _listening.cancel;
    _listening.onCancel((_) => _schedule());
  }

  final MultiStreamController<T> _controller;
  final Cancellation _listening;
  final queue = Queue<T>();

  /// Follows the last event.
  Object? error;
  bool _scheduled = false;

  void add(T event) {
    queue.add(event);
    _schedule();
  }

  void _schedule() {
    if (_scheduled) return;
    _scheduled = true;
    scheduleMicrotask(_deliver);
  }

  void _deliver() {
    _scheduled = false;
    while (queue.isNotEmpty && _controller.hasListener && !_controller.isPaused) {
      _controller.addSync(queue.removeFirst());
    }
    if (queue.isNotEmpty || !_listening.isCancelled || _controller.isClosed) return;
    if (error case final error?) _controller.addError(error);
    unawaited(_controller.close());
  }
}

/// Returns a stream that takes an item only when its listener is ready for it.
///
/// [wait] returns true when [take] has an item, and false at the end.
Stream<T> pullStream<T extends Object>({
  required Future<bool> Function(Cancellation) wait,
  required T? Function() take,
  required void Function() onEnd,
}) {
  final listening = Cancellation()..onCancel((_) => onEnd());
  final resumed = Condition();
  final controller = StreamController<T>(
    sync: true,
    onResume: resumed.notify,
    onCancel: listening.cancel,
  );
  Future<void> pump() async {
    try {
      while (await wait(listening) && !listening.isCancelled) {
        if (controller.isPaused) {
          await resumed.wait(listening);
        } else if (take() case final item?) {
          controller.add(item);
        }
      }
    } on Object catch (error, trace) {
      if (!listening.isCancelled) controller.addError(error, trace);
    }
    listening.cancel();
    unawaited(controller.close());
  }

  controller.onListen = () => scheduleMicrotask(pump);
  return controller.stream;
}
