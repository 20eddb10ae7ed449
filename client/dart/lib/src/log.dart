/// How important a [ClientLog] is.
enum ClientLogLevel {
  /// Retries, token fetches and evictions.
  debug,

  /// Changes of the connection.
  info,

  /// Failures of background work.
  warning,

  /// The client has ended without being closed.
  error,
}

/// A record of the client's log. It never has a message's content or a token.
final class ClientLog {
  /// Creates a record.
  const ClientLog(this.level, this.event, [this.fields = const {}]);

  /// How important it is.
  final ClientLogLevel level;

  /// What has happened, such as `connected`.
  final String event;

  /// Ids, codes and numbers. The text of an error is left out, because it can quote anything.
  final Map<String, Object> fields;

  @override
  String toString() => [
    level.name,
    event,
    for (final field in fields.entries) '${field.key}=${field.value}',
  ].join(' ');
}
