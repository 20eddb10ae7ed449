/// Consecutive messages of a conversation, oldest first.
struct MessageSpan: Sendable {
  var messages: [Message] = []
  /// Whether there may be older ones.
  var more = false
  /// The sequence number at which newer ones begin. Nil: the span reaches the end.
  var newerFrom: UInt64?
  /// The messages reflect the log at least up to here.
  var offset: UInt64 = 0

  /// Returns the first message at or after a sequence number, or else the last one.
  func nearest(to seq: UInt64) -> Message? { messages.dropFirst(messages.lowerBound(of: seq)).first ?? messages.last }

  /// Returns the target's message, if the span covers it.
  func find(_ target: Timeline.Target) -> Message? {
    switch target {
    case .id(let id):
      return messages.first { $0.id == id }
    case .seq(let seq):
      guard let found = nearest(to: seq), newerFrom == nil || seq <= found.seq else { return nil }
      return more && seq < messages[0].seq ? nil : found
    }
  }
}

/// Reads the history that a timeline's filter selects. All reads are strong, or as new as one that was.
@QuorateActor
struct HistoryPages {
  private static let maxPage = 1000

  let conversation: String
  let pageSize: Int
  /// Empty unless it selects one thread.
  let thread: String
  private let withoutReplies: Bool
  private let link: Link

  init(link: Link, conversation: String, filter: Timeline.Filter, pageSize: Int) {
    self.link = link
    self.conversation = conversation
    self.pageSize = min(max(pageSize, 1), Self.maxPage)
    withoutReplies = filter == .withoutReplies
    if case .thread(let id) = filter { thread = id } else { thread = "" }
  }

  var selectsAll: Bool { thread.isEmpty && !withoutReplies }

  func selects(_ message: Message) -> Bool { selectsAll || message.thread == thread }

  func selects(_ unsent: Unsent) -> Bool { selectsAll || unsent.draft.thread == thread }

  /// Reads the messages before a sequence number, or the newest, until it has enough of them (newest first).
  func older(
    than seq: UInt64?, limit: Int? = nil, isEnough: @QuorateActor ([Message]) -> Bool = { !$0.isEmpty }
  ) async throws -> MessageSpan {
    if let seq, seq <= 1 { return MessageSpan(offset: try await read(History(), limit: 1) { _ in true }.lastOffset) }
    let page = try await read(History(fromSeq: seq.map { $0 - 1 } ?? 0), limit: limit ?? pageSize, isEnough: isEnough)
    return MessageSpan(messages: page.messages.reversed(), more: page.more, offset: page.lastOffset)
  }

  /// Reads a page from a sequence number on.
  func newer(from seq: UInt64) async throws -> MessageSpan {
    let page = try await read(History(fromSeq: seq, oldestFirst: true), limit: pageSize) { !$0.isEmpty }
    return MessageSpan(messages: page.messages, newerFrom: page.more ? page.nextSeq : nil, offset: page.lastOffset)
  }

  /// Reads a page from a sequence number on, and the page before it.
  func around(_ seq: UInt64) async throws -> MessageSpan {
    var span = try await newer(from: seq)
    guard seq > 1 else { return span }
    let before = try await older(than: seq)
    // Beyond the end, the second read may find messages that were sent after the first. The log brings them again.
    span.messages = before.messages.filter { $0.offset <= span.offset } + span.messages
    span.more = before.more
    return span
  }

  /// Returns the target's sequence number, or throws `not_found` if the filter has no such message.
  func resolve(_ target: Timeline.Target) async throws -> UInt64 {
    switch target {
    case .seq(let seq):
      return seq
    case .id(let id):
      var found = try await message(id)
      if withoutReplies, let root = found?.thread, !root.isEmpty { found = try await message(root) }
      guard let found, selects(found) else { throw QuorateError(.notFound, "the timeline has no such message") }
      return found.seq
    }
  }

  private func message(_ id: String) async throws -> Message? {
    do {
      return try await link.call(GetMessages(conversation: conversation, ids: [id])).messages.first
    } catch let error as QuorateError where error.code == .invalid && link.ended == nil {
      return nil  // the id may come from a damaged link
    }
  }

  /// A filtered page may be empty although more follows. The result has the offset of the first page.
  private func read(_ start: History, limit: Int, isEnough: @QuorateActor ([Message]) -> Bool) async throws
    -> MessagePage
  {
    var query = start
    (query.conversation, query.thread, query.withoutReplies) = (conversation, thread, withoutReplies)
    query.limit = UInt32(min(limit, Self.maxPage))
    var all = try await link.call(query)
    while all.more, all.nextSeq > 0, !isEnough(all.messages) {
      (query.fromSeq, query.atLeastOffset) = (all.nextSeq, all.lastOffset)
      let page = try await link.call(query)
      all.messages += page.messages
      (all.more, all.nextSeq) = (page.more, page.nextSeq)
    }
    return all
  }
}
