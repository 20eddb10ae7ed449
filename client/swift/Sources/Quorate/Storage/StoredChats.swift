/// The top of the chat list, in order and without gaps.
struct ChatSpan: Sendable {
  var chats: [Chat] = []
  var totals = Totals()
  var more = false
  /// Where a watch resumes. Empty: it needs a reset.
  var cursor = ""
}

/// Keeps the top of the chat list, with a record for each chat.
///
/// A save writes the changed rows with a new version, and then the head. If a crash comes between, the rows are still
/// shown, but the head's cursor is not used.
@QuorateActor
final class StoredChats {
  static let maxSaved = 200
  private static let headKey = "list"
  private static let rowPrefix = "chat-"
  /// Earlier versions kept the list in one record.
  private static let wholeKey = "chats"

  /// Runs at the end of a save, which may have taken room from the timelines.
  var onSaved: @QuorateActor () async throws -> Void = {}

  private let context: Context
  private let maxBytes: Int
  /// What is in the store, by conversation.
  private var rows: [String: (chat: Chat, bytes: Int)] = [:]
  private var head: ChatsHead?
  private var hasWhole = false
  private var version: UInt64 = 0
  private var isLoaded = false
  /// It may not be saved yet.
  private var latest: ChatSpan?
  private var records: Records { context.records }

  init(context: Context, maxBytes: Int) {
    self.context = context
    self.maxBytes = maxBytes
  }

  /// A failure is reported.
  func read() async -> ChatSpan? {
    if !isLoaded { _ = await records.exclusive("read the chat list") { try await self.load() }.result }
    return latest
  }

  /// Saves the list soon.
  func put(_ span: ChatSpan) {
    guard records.hasStore else { return }
    latest = span
    records.later("save the chat list") { try await self.save(span) }
  }

  /// Returns the size in the store. Only a job of the cache may call it.
  func size() async throws -> Int {
    try await load()
    return rows.values.reduce(0) { $0 + $1.bytes }
  }

  /// Deletes the list, and returns whether there was one. Only a job of the cache may call it.
  func evict() async throws -> Bool {
    try await load()
    guard head != nil || hasWhole || !rows.isEmpty else { return false }
    let keys = [Self.headKey, Self.wholeKey] + rows.keys.map { key(of: $0) }
    (head, hasWhole, rows) = (nil, false, [:])
    await records.discard(keys)
    return true
  }

  private func load() async throws {
    guard !isLoaded else { return }
    head = try await records.cached(ChatsHead.self, forKey: Self.headKey)
    version = head?.version ?? 0
    for key in try await records.keys() where key.hasPrefix(Self.rowPrefix) {
      guard let row = try await records.cached(ChatRow.self, forKey: key) else { continue }
      rows[row.chat.id] = (row.chat, size(of: row.chat))
      version = max(version, row.version)
    }
    if let whole = try await records.cached(ChatPage.self, forKey: Self.wholeKey) {
      hasWhole = true
      latest = latest ?? ChatSpan(chats: whole.chats, totals: whole.totals ?? Totals(), more: true)
    } else if let head, latest == nil {
      let isComplete = head.version == version && head.count == rows.count
      let chats = rows.values.map(\.chat).sorted { $0.precedes($1) }
      latest = ChatSpan(chats: chats, totals: head.totals, more: head.more, cursor: isComplete ? head.cursor : "")
    }
    isLoaded = true
  }

  private func save(_ span: ChatSpan) async throws {
    try await load()
    var top = Array(span.chats.prefix(Self.maxSaved))
    // If the clock is wrong, a resumed watch would not bring a preview back.
    let cursor = top.removeDuePreviews(at: context.serverMillis) ? "" : span.cursor
    try await saveRows(top)
    let next = ChatsHead(
      version: version, count: UInt32(rows.count), totals: span.totals,
      more: span.more || rows.count < span.chats.count, cursor: cursor)
    if next != head { try await records.writeCached(next.encoded(), forKey: Self.headKey) }
    head = next
    if hasWhole { try await records.remove(Self.wholeKey) }
    hasWhole = false
    try await onSaved()
  }

  private func saveRows(_ chats: [Chat]) async throws {
    let nextVersion = version + 1
    var (room, unused) = (maxBytes, Set(rows.keys))
    for chat in chats {
      let unchangedBytes = rows[chat.id].flatMap { $0.chat == chat ? $0.bytes : nil }
      let bytes = unchangedBytes ?? size(of: chat)
      room -= bytes
      guard room >= 0 else { break }
      unused.remove(chat.id)
      guard unchangedBytes == nil else { continue }
      version = nextVersion
      try await records.writeCached(ChatRow(version: version, chat: chat).encoded(), forKey: key(of: chat.id))
      rows[chat.id] = (chat, bytes)
    }
    for id in unused {
      try await records.remove(key(of: id))
      rows[id] = nil
    }
  }

  private func size(of chat: Chat) -> Int { chat.encoded().count + Records.overheadBytes }

  private func key(of conversation: String) -> String { Self.rowPrefix + hex(conversation.utf8) }
}
