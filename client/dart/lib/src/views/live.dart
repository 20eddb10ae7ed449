import '../cancellation.dart';
import '../client.dart';
import '../connection/core.dart';
import '../exception.dart';
import '../streams.dart';

/// A view that keeps itself current, until it or its client is closed.
///
/// ```dart
/// StreamBuilder(
///   stream: view.states,
///   initialData: view.state,
///   builder: (context, snapshot) => render(snapshot.requireData),
/// )
/// ```
abstract base class Live<S> {
  /// Creates a view. [stopped] returns its last state, with the client's error if that has ended.
  Live(Client client, S initial, {S Function(S state, QuorateException? error)? stopped})
    : _core = client.core,
      _scope = client.core.lifetime.child(),
      _state = Observable(initial) {
    _scope.onCancel((_) {
      if (stopped != null) _state.value = stopped(state, client.error);
      _state.close();
    });
  }

  final Core _core;
  final Cancellation _scope;
  final Observable<S> _state;

  /// The current state. It is immutable.
  S get state => _state.value;

  /// The current [state], and then each change. A slow listener skips to the latest.
  ///
  /// It is always the same broadcast stream. It has no errors, and is done when the view ends.
  Stream<S> get states => _state.stream;

  /// Stops keeping it current.
  void close() => _scope.cancel(closedByCaller);
}

/// What the subclasses use.
extension LiveInternals<S> on Live<S> {
  Core get core => _core;

  /// Is cancelled when the view ends.
  Cancellation get scope => _scope;

  void show(S next) => _state.value = next;

  void spawn(String doing, Future<void> Function() work) =>
      _core.background.spawn(doing, work, scope: _scope);

  /// Returns null if the view ends meanwhile.
  ///
  /// A scroll listener does not await its call, and must not fail at dispose.
  Future<T?> unlessClosed<T>(Future<T?> work) =>
      work.onError<Object>((_, _) => null, test: (_) => _scope.isCancelled);
}

/// Returns a page size, or throws before a view begins to exist.
int checkPageSize(int size, int most) => RangeError.checkValueInInterval(size, 1, most, 'pageSize');
