import '../exception.dart';

/// The state of a client's connection.
sealed class ClientState {
  const ClientState();
}

/// The client looks for a node.
final class Disconnected extends ClientState {
  /// Creates the state.
  const Disconnected([this.error]);

  /// Why it lost the last node, or why the last attempt failed. It is null at the start.
  final QuorateException? error;

  @override
  String toString() => 'Disconnected($error)';
}

/// The client has a session.
final class Connected extends ClientState {
  /// Creates the state.
  const Connected(this.node);

  /// The name of the session's node.
  final String node;

  @override
  String toString() => 'Connected($node)';
}

/// The client has ended for good: it was closed, refused, signed out or replaced.
final class Ended extends ClientState {
  /// Creates the state.
  const Ended(this.error);

  /// The reason.
  final QuorateException error;

  @override
  String toString() => 'Ended($error)';
}
