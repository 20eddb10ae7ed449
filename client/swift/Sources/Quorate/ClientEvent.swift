/// The state of a client's connection.
public enum ConnectionState: Sendable, Equatable {
  /// The client looks for a node. The error says why it lost the last one, or why the last attempt failed.
  case disconnected(QuorateError?)
  /// The client has a session at this node.
  case connected(node: String)
  /// The client has ended for good: it was closed, refused, signed out or replaced.
  case ended(QuorateError)
}

/// What a client reports beside responses and log entries.
///
/// Those about a conversation need a subscription or a ``Timeline`` of it.
public enum ClientEvent: Sendable {
  /// The connection has a new state.
  case connection(ConnectionState)
  /// A transient message, such as one whose content type is `Message.typingType`.
  case transient(Message)
  /// A member has read further.
  case cursor(CursorMoved)
  /// More members have read one of the user's messages.
  case receipt(Receipt)
  /// Text was added to a streaming message. Pieces may be dropped, and a ``Timeline`` fills the gaps.
  case piece(Piece)
  /// Chats have changed. A ``ChatList`` keeps them in order.
  case chats(ChatsChanged)
  /// A watched profile or presence has changed. ``People`` keeps them.
  case person(Person)
  /// The cluster has refused a request for now, and the client will retry it.
  case refused(QuorateError)
  /// Background work has failed, such as reading the store, refreshing the token or a queued action. Log it.
  case failed(QuorateError)
}

/// Passes a client's events to its views and to the app.
@QuorateActor
final class EventHub {
  private nonisolated static let maxUnread = 4096
  private static let maxEarlyFailures = 100

  let logger: ClientLogger

  private let scope: TaskScope
  private var listeners: [Int: @QuorateActor (ClientEvent) -> Void] = [:]
  private var lastID = 0
  /// The store is read before the app can listen, so its first reader gets the earlier failures.
  private var earlyFailures: [QuorateError]? = []

  init(scope: TaskScope, logger: ClientLogger) {
    self.scope = scope
    self.logger = logger
  }

  func emit(_ event: ClientEvent) {
    logger.log(event)
    for listener in listeners.values { listener(event) }
  }

  /// Calls the listener with each event, until the owner ends.
  func listen(during owner: TaskScope, _ listener: @escaping @QuorateActor (ClientEvent) -> Void) {
    lastID += 1
    listeners[lastID] = listener
    owner.onCancel { [id = lastID] in self.listeners[id] = nil }
  }

  /// Fills the app's stream, until its reader or the client ends. The stream keeps `client` alive.
  func feed(_ reader: AsyncThrowingStream<ClientEvent, any Error>.Continuation, retaining client: some Sendable) {
    let reading = scope.makeChild()
    for failure in earlyFailures ?? [] { reader.yield(.failed(failure)) }
    earlyFailures = nil
    listen(during: reading) { event in
      switch reader.yield(event) {
      case .enqueued: break
      case .dropped: reader.finish(throwing: QuorateError(.limit, "the reader is \(Self.maxUnread) events behind"))
      default: reading.cancel()
      }
    }
    reader.onTermination = { _ in
      withExtendedLifetime(client) { Mailbox.post { reading.cancel() } }
    }
    reading.onCancel { reader.finish() }
  }

  nonisolated static func makeStream() -> (
    AsyncThrowingStream<ClientEvent, any Error>, AsyncThrowingStream<ClientEvent, any Error>.Continuation
  ) {
    AsyncThrowingStream.makeStream(bufferingPolicy: .bufferingOldest(maxUnread))
  }

  /// Reports a failure that no caller waits for, unless it comes of a cancellation or of the client's end.
  func report(_ error: any Error, doing: String) {
    guard scope.isActive, !(error is CancellationError) else { return }
    let cause = QuorateError(wrapping: error, as: .internal, doing: doing)
    if let count = earlyFailures?.count, count < Self.maxEarlyFailures { earlyFailures?.append(cause) }
    emit(.failed(cause))
  }

  /// Runs work that no caller waits for. A failure is reported, and the result is nil.
  @discardableResult
  func reporting<Output: Sendable>(_ doing: String, _ work: @QuorateActor () async throws -> Output?) async -> Output? {
    do {
      return try await work()
    } catch {
      report(error, doing: doing)
      return nil
    }
  }
}
