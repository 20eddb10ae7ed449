/// Follows a conversation's log, or the user's own: each entry once, in order and without gaps, for one reader.
///
/// After its last entry, it throws `not_member` if the user may see no more, `start_over` if the position is no longer
/// kept, or the client's error. It closes when it is released.
public final class LogSubscription: AsyncSequence, Sendable {
  /// Returns the entries of a subscription.
  public struct AsyncIterator: AsyncIteratorProtocol {
    fileprivate let subscription: LogSubscription

    /// Waits for the next entry.
    public mutating func next() async throws -> LogEntry? { try await subscription.next() }
  }

  private let reader: LogReader
  private let client: Client

  init(_ reader: LogReader, client: Client) {
    self.reader = reader
    self.client = client
  }

  deinit { close() }

  /// The offset of the last delivered entry. Subscribe after it to continue there.
  public var position: UInt64 { reader.position.value }

  /// Waits for the next entry, or returns nil after ``close()``. Cancelling the wait loses none.
  @QuorateActor public func next() async throws -> LogEntry? {
    defer { withExtendedLifetime(self) {} }
    Mailbox.drain()
    do {
      return try await reader.next()
    } catch {
      if reader.isClosed { return nil }
      throw error
    }
  }

  /// Ends the subscription.
  public func close() { Mailbox.post { [reader] in reader.close() } }

  /// Returns an iterator that continues at ``position``.
  public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(subscription: self) }
}
