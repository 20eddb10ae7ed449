import 'dart:async';

import 'cancellation.dart';
import 'exception.dart';
import 'log.dart';
import 'options.dart';
import 'streams.dart';
import 'wire/message.dart';

/// How many failures wait for the app's first listener.
const _earlyErrors = 100;

/// Runs work that no caller waits for, so that its failures are reported and never unhandled.
final class Background {
  Background(this._options) {
    errors.listen(lifetime, (error) => logError(ClientLogLevel.warning, 'failure', error));
  }

  final ClientOptions _options;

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

  /// The app's listener runs later, never inside the client's code.
  void log(ClientLogLevel level, String event, [Map<String, Object> fields = const {}]) {
    final listener = _options.onLog;
    if (listener == null || level.index < _options.logLevel.index) return;
    Future.microtask(() => listener(ClientLog(level, event, fields))).ignore();
  }

  void logError(ClientLogLevel level, String event, QuorateException error) => log(level, event, {
    'code': error.code.protoName,
    if (error.op.isNotEmpty) 'op': error.op,
    if (error.cause case final cause?) 'cause': '${cause.runtimeType}',
  });
}
