/// Writes a message whose text grows, up to 64 KiB. ``Conversation/stream(_:with:)`` returns one.
@QuorateActor
public final class StreamWriter {
  /// How much text one request carries, so that it fits into a frame.
  private static let maxAppendBytes = 8 << 10

  /// The message's id.
  public nonisolated let id: String
  /// How many bytes of UTF-8 are acknowledged.
  public private(set) var length: Int

  private let conversation: Conversation
  private let lock = AsyncLock()
  private var failure: QuorateError?

  init(_ conversation: Conversation, id: String, length: Int) {
    self.conversation = conversation
    self.id = id
    self.length = length
  }

  /// Adds text. An empty one keeps the stream from timing out. It throws `gone` once the stream has ended.
  ///
  /// After a call has failed or was cancelled, all later ones fail, so that the text has no gap. Continue with
  /// ``Conversation/resumeStream(_:)``.
  public func append(_ text: String) async throws { try await write(text, isLast: false) }

  /// Like ``append(_:)``, for the last text.
  public func end(_ text: String = "") async throws { try await write(text, isLast: true) }

  private func write(_ text: String, isLast: Bool) async throws {
    do {
      try await lock.withLock { try await writeParts(Array(text.utf8)[...], isLast: isLast) }
    } catch {
      failure = QuorateError(wrapping: error, as: .closed, doing: "an append was interrupted, so resume the stream")
      throw error
    }
  }

  private func writeParts(_ text: ArraySlice<UInt8>, isLast: Bool) async throws {
    if let failure { throw failure }
    var rest = text
    repeat {
      var cut = min(rest.startIndex + Self.maxAppendBytes, rest.endIndex)
      while cut < rest.endIndex, UTF8.isContinuation(rest[cut]) { cut -= 1 }
      let part = String(decoding: rest[..<cut], as: UTF8.self)
      rest = rest[cut...]
      try await conversation.call(
        AppendMessage(id: id, at: UInt32(clamping: length), text: part, end: isLast && rest.isEmpty))
      length += part.utf8.count
    } while !rest.isEmpty
  }
}
