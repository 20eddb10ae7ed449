/// The next part of a ``MessageStream``.
public struct MessageBatch: Sendable, Equatable {
  /// Empty if only the cursor has moved.
  public let messages: [Message]
  /// The position after these messages. Store it after processing them, to resume in another process.
  public let cursor: String
  /// A cursor had expired, so messages before this batch were skipped. They are still in the history.
  public let gap: Bool
}

/// The new messages of all conversations in the user's chat list, including topics, thread replies and the user's own.
/// A streamed message arrives when it ends, with its whole text.
///
/// Each conversation's messages arrive in order and once, also across reconnects. A slow reader pauses the stream. It
/// closes when it is released.
public final class MessageStream: AsyncSequence, Sendable {
  /// Returns the batches of a stream.
  public struct AsyncIterator: AsyncIteratorProtocol {
    fileprivate let stream: MessageStream

    /// Waits for the next batch.
    public mutating func next() async throws -> MessageBatch? { try await stream.next() }
  }

  private let queue: MessageQueue
  private let client: Client

  init(_ queue: MessageQueue, client: Client) {
    self.queue = queue
    self.client = client
  }

  deinit { close() }

  /// The position after the last delivered batch, or before that, where the stream began.
  public var cursor: String { queue.cursor.value }

  /// Waits for the next batch, or returns nil after ``close()``. The first is ready at once.
  ///
  /// Cancelling the wait loses none. It throws if the client has ended or the stream cannot be resumed.
  @QuorateActor public func next() async throws -> MessageBatch? {
    defer { withExtendedLifetime(self) {} }
    Mailbox.drain()
    return try await queue.next()
  }

  /// Ends the stream, and discards its unread batches.
  public func close() { Mailbox.post { [queue] in queue.close() } }

  /// Returns an iterator that continues at ``cursor``.
  public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(stream: self) }
}

/// The side of a message stream that the client fills.
@QuorateActor
final class MessageQueue {
  /// How much it holds before it pauses; the last event may exceed it. It continues when half of that is read.
  private static let maxBytes = 4 << 20
  /// Estimates the memory of a decoded message or event beyond its encoded size.
  private static let messageOverhead = 512

  nonisolated let cursor: Locked<String>
  /// The cursor after the queued batches.
  private(set) var received: String
  /// The first event has arrived.
  private(set) var isOpen = false
  private(set) var isPaused = false
  private(set) var error: QuorateError?

  private let onChange: @QuorateActor () -> Void
  private let changed = Signal()
  private var batches: [(batch: MessageBatch, bytes: Int)] = []
  private var bytes = 0
  private var isClosed = false

  /// Creates a queue that calls back when it pauses, continues or ends.
  init(after cursor: String, onChange: @escaping @QuorateActor () -> Void) {
    self.cursor = Locked(cursor)
    self.onChange = onChange
    received = cursor
  }

  func waitUntilOpen() async throws {
    try await changed.wait { isOpen || error != nil }
    if !isOpen, let error { throw error }
  }

  func next() async throws -> MessageBatch? {
    try Task.checkCancellation()
    try await changed.wait { !batches.isEmpty || error != nil }
    if isClosed { return nil }
    if batches.isEmpty, let error { throw error }
    let (batch, size) = batches.removeFirst()
    bytes -= size
    cursor.update { $0 = batch.cursor }
    if isPaused, error == nil, bytes <= Self.maxBytes / 2 {
      isPaused = false
      onChange()
    }
    return batch
  }

  func close() {
    (isClosed, batches) = (true, [])
    fail(.closedByCaller)
  }

  func push(_ event: NewMessages) {
    if event.messages.isEmpty, !event.gap {
      if isOpen, event.cursor == received { return }
      if !isOpen { cursor.update { $0 = event.cursor } }
    }
    let size = event.encoded().count + (1 + event.messages.count) * Self.messageOverhead
    batches.append((MessageBatch(messages: event.messages, cursor: event.cursor, gap: event.gap), size))
    bytes += size
    (received, isOpen, isPaused) = (event.cursor, true, bytes >= Self.maxBytes)
    if isPaused { onChange() }
    changed.notify()
  }

  /// Ends the stream. What is queued is still delivered.
  func fail(_ cause: QuorateError) {
    guard error == nil else { return }
    error = cause
    onChange()
    changed.notify()
  }
}
