import 'dart:async';

import 'cancellation.dart';
import 'exception.dart';
import 'streams.dart';
import 'wire/message.dart';

/// How many failures wait for the app's first listener.
const _earlyErrors = 100;

/// Runs work that no caller waits for, so that its failures are reported and never unhandled.
final class Background {
  /// Is cancelled when the client ends, with the reason.
  final lifetime = Cancellation();

  late final errors = Signal<QuorateException>(lifetime, backlog: _earlyErrors);

  /// Returns null after a failure. Those after the end of [scope] are expected, and not reported.
  Future<T?> attempt<T>(String doing, Future<T> Function() work, {Cancellation? scope}) async {
    try {
      return await work();
    } on Object catch (error) {
      if (!(scope ?? lifetime).isCancelled) {
        errors.emit(wrapError(error, Code.internal, doing));
      }
      return null;
    }
  }

  void spawn(String doing, Future<void> Function() work, {Cancellation? scope}) =>
      unawaited(attempt(doing, work, scope: scope));
}
