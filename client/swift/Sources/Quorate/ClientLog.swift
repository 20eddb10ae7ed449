/// How important a ``ClientLog`` is.
public enum ClientLogLevel: Sendable, Comparable {
  /// Retries, token fetches and evictions.
  case debug
  /// Changes of the connection.
  case info
  /// Failures of background work.
  case warning
  /// The client has ended without being closed.
  case error
}

/// A record of the client's log. It never has a message's content or a token.
public struct ClientLog: Sendable, Equatable, CustomStringConvertible {
  /// How important it is.
  public let level: ClientLogLevel
  /// What has happened, such as "connected".
  public let event: String
  /// Ids, codes and numbers. The text of an error is left out, because it can quote anything.
  public let fields: [String: String]

  /// The record as one line.
  public var description: String {
    (["\(level)", event] + fields.map { "\($0)=\($1)" }.sorted()).joined(separator: " ")
  }
}

/// Passes records to the app's listener.
struct ClientLogger {
  let threshold: ClientLogLevel
  let listener: (@Sendable (ClientLog) -> Void)?

  func log(_ level: ClientLogLevel, _ event: String, _ fields: [String: String] = [:]) {
    if level >= threshold { listener?(ClientLog(level: level, event: event, fields: fields)) }
  }

  func log(_ event: ClientEvent) {
    switch event {
    case .connection(.connected(let node)): log(.info, "connected", ["node": node])
    case .connection(.disconnected(let error?)): log(.info, "disconnected", fields(of: error))
    case .connection(.ended(let error)): log(error == .closedByCaller ? .info : .error, "ended", fields(of: error))
    case .refused(let error): log(.debug, "request.retry", fields(of: error))
    case .failed(let error): log(.warning, "failure", fields(of: error))
    default: break
    }
  }

  private func fields(of error: QuorateError) -> [String: String] {
    ["op": error.op, "code": error.code.rawValue].filter { !$0.value.isEmpty }
  }
}
