import Foundation

/// The newest messages of a conversation.
struct StoredTimeline: Sendable {
  var span: MessageSpan
  /// It may lack the replies in threads.
  var isPartial = false
  /// The latest time of disappearance among the messages that were deleted for it.
  var droppedMillis: Int64 = 0
}

/// Keeps the newest messages of the conversations that were opened, within the cache's budget.
///
/// A timeline is a small head and immutable pages. A save writes the new pages, then the head, and then deletes the old
/// pages. So a new message costs one page, and a crash leaves the old version or the new. A start reads only the heads.
@QuorateActor
final class StoredTimelines {
  /// Old messages go a page at a time, so that a new one does not rewrite the oldest page too.
  static let maxSaved = minSaved + Int(seqsInPage) - 1
  private static let minSaved = 200
  private static let seqsInPage: UInt64 = 16
  /// Bounds what a start reads, and what each connection compares with the cluster.
  private static let maxTimelines = 500
  private static let headPrefix = "head-"
  private static let pagePrefix = "page-"
  /// Earlier versions kept a timeline in one record, which is read as its only page.
  private static let wholePrefix = "timeline-"

  private let context: Context
  private let chats: StoredChats
  private let views: OpenViews
  private let maxBytes: Int
  private let disappearing: DueTimer
  private var heads: [String: TimelineHead] = [:]
  /// By the key of each page that this run has read or written. They tell which pages a save can keep.
  private var digests: [String: Int] = [:]
  /// What waits to be saved. Nil deletes a timeline.
  private var dirty: [String: (number: Int, timeline: StoredTimeline?)] = [:]
  private var lastNumber = 0
  /// The order in which conversations were opened. It counts, because the device's clock can jump.
  private var opened: [String: UInt64] = [:]
  private var lastOpened: UInt64 = 1
  private var isIndexed = false
  private var records: Records { context.records }

  init(context: Context, chats: StoredChats, views: OpenViews, maxBytes: Int) {
    self.context = context
    self.chats = chats
    self.views = views
    self.maxBytes = maxBytes
    disappearing = DueTimer(context: context, scope: context.scope)
    disappearing.onDue = { [weak self] in self?.dropDisappeared() }
    chats.onSaved = { [weak self] in _ = await self?.fit(nil, beside: try await self?.chats.size() ?? 0) }
    records.makeRoom = { [weak self] in await self?.makeRoom() ?? false }
  }

  func conversations() async -> Set<String> {
    if !isIndexed { _ = await exclusive { true } }
    return Set(heads.keys).union(dirty.keys)
  }

  /// Returns how far a timeline reflects its log, if it is stored. Call ``conversations()`` first.
  func offset(of id: String) -> UInt64? {
    if let waiting = dirty[id] { waiting.timeline?.span.offset } else { heads[id]?.offset }
  }

  /// Whether a wrong clock has deleted messages whose time is not over.
  func hasDroppedEarly(_ id: String) -> Bool { heads[id]?.droppedMillis ?? 0 > context.serverMillis }

  /// A failure is reported.
  func read(_ id: String) async -> StoredTimeline? { await exclusive { try await self.load(id) } }

  /// Reads a timeline, and makes it the last to be evicted.
  func open(_ id: String) async -> StoredTimeline? {
    await exclusive { [self] in
      let timeline = try await load(id)
      guard opened[id] != lastOpened else { return timeline }
      lastOpened += 1
      opened[id] = lastOpened
      if let timeline, dirty[id] == nil { put(timeline, for: id) }
      return timeline
    }
  }

  /// Saves a timeline soon. Nil deletes it.
  func put(_ timeline: StoredTimeline?, for id: String) {
    lastNumber += 1
    dirty[id] = (lastNumber, timeline)
    records.later("save timelines") { [self] in
      try await index()
      for (id, change) in dirty {
        await context.events.reporting("save a timeline") { try await save(change.timeline, for: id) }
        if dirty[id]?.number == change.number { dirty[id] = nil }
      }
      setTimer()
    }
  }

  private func exclusive<Output: Sendable>(_ work: @escaping @QuorateActor () async throws -> Output?) async -> Output?
  {
    try? await records.exclusive("read stored timelines") {
      try await self.index()
      return try await work()
    }.value
  }

  private func index() async throws {
    guard !isIndexed else { return }
    let keys = Set(try await records.keys())
    for key in keys where key.hasPrefix(Self.headPrefix) {
      guard let head = try await records.cached(TimelineHead.self, forKey: key) else { continue }
      (heads[head.conversation], opened[head.conversation]) = (head, head.opened)
      lastOpened = max(lastOpened, head.opened)
    }
    let unnamed = keys.subtracting(heads.values.flatMap(\.pages))
    for key in unnamed where key.hasPrefix(Self.wholePrefix) { try await adopt(key) }
    await records.discard(unnamed.filter { $0.hasPrefix(Self.pagePrefix) })  // a crash has left them
    isIndexed = true
    setTimer()
  }

  /// Gives a head to the record of an earlier version.
  private func adopt(_ key: String) async throws {
    guard let whole = try await records.cached(TimelineRecord.self, forKey: key) else { return }
    let id = whole.conversation
    guard heads[id] == nil else { return await records.discard([key]) }
    let head = TimelineHead(
      conversation: id, pages: [key], more: whole.more, offset: whole.offset, isPartial: true,
      bytes: size(of: [whole.encoded()]), dueMillis: whole.messages.nextDue)
    heads[id] = head
    await context.events.reporting("save a timeline") { try await write(head) }
  }

  private func load(_ id: String) async throws -> StoredTimeline? {
    guard let head = heads[id], dirty[id] == nil else { return dirty[id]?.timeline }
    var span = MessageSpan(more: head.more, offset: head.offset)
    for key in head.pages {
      let page = try await records.cached(key) { (try TimelineRecord(decoding: $0).messages, $0.digest) }
      guard let (messages, digest) = page else {
        await delete(id)
        return nil
      }
      span.messages += messages
      digests[key] = digest
    }
    return StoredTimeline(span: span, isPartial: head.isPartial, droppedMillis: head.droppedMillis)
  }

  private func save(_ timeline: StoredTimeline?, for id: String) async throws {
    guard let timeline else { return await delete(id) }
    var (head, pages) = layOut(timeline, for: id)
    guard await fit(head, beside: try await chats.size()) else { return await delete(id) }
    let before = Set(heads[id]?.pages ?? [])
    do {
      for page in pages {
        let digest = page.digest
        let key = before.first { digests[$0] == digest } ?? Self.pagePrefix + randomHex(8)
        head.pages.append(key)
        digests[key] = digest
        if !before.contains(key) { try await records.writeCached(page, forKey: key) }
      }
      if head != heads[id] { try await write(head) }
    } catch {
      await discard(Set(head.pages).subtracting(before))
      throw error
    }
    heads[id] = head
    await discard(before.subtracting(head.pages))
  }

  /// Returns the pages, and a head that does not name them yet.
  private func layOut(_ timeline: StoredTimeline, for id: String) -> (TimelineHead, [Data]) {
    let (span, now) = (timeline.span, context.serverMillis)
    var live = span.messages
    live.removeDue(at: now)
    let firstPage = (live.suffix(Self.minSaved).first?.seq ?? 0) / Self.seqsInPage
    let kept = Array(live[live.lowerBound(of: firstPage * Self.seqsInPage)...])
    let groups = Dictionary(grouping: kept) { $0.seq / Self.seqsInPage }.sorted { $0.key < $1.key }
    let pages = groups.map { TimelineRecord(messages: $0.value).encoded() }
    let head = TimelineHead(
      conversation: id, more: span.more || kept.count < live.count, offset: span.offset, isPartial: timeline.isPartial,
      opened: opened[id] ?? 0, bytes: size(of: pages), dueMillis: kept.nextDue,
      droppedMillis: span.messages.reduce(timeline.droppedMillis) { $1.due <= now ? max($0, $1.due) : $0 })
    return (head, pages)
  }

  private func size(of pages: [Data]) -> Int64 {
    Int64(pages.reduce(2 * Records.overheadBytes) { $0 + $1.count + Records.overheadBytes })
  }

  /// Evicts until the cache fits, with a new head. Returns false if that is the one to go.
  private func fit(_ head: TimelineHead?, beside listBytes: Int) async -> Bool {
    let room = Int64(maxBytes - listBytes)
    guard head?.bytes ?? 0 <= room else { return false }
    var all = heads
    if let head { all[head.conversation] = head }
    while all.count > Self.maxTimelines || all.values.reduce(0, { $0 + $1.bytes }) > room {
      guard let victim = leastRecent(in: all), victim != head else { return false }
      all[victim.conversation] = nil
      await evict(victim)
    }
    return true
  }

  private func makeRoom() async -> Bool? {
    await exclusive { [self] in
      guard let victim = leastRecent(in: heads) else { return try await chats.evict() }
      await evict(victim)
      return true
    }
  }

  /// Open timelines go last.
  private func leastRecent(in heads: [String: TimelineHead]) -> TimelineHead? {
    func rank(_ id: String) -> UInt64 { opened[id, default: 0] + (views.isSaving(id) ? lastOpened : 0) }
    return heads.min { rank($0.key) < rank($1.key) }?.value
  }

  private func evict(_ head: TimelineHead) async {
    context.events.logger.log(.debug, "cache.evict", ["conversation": head.conversation, "bytes": "\(head.bytes)"])
    await delete(head.conversation)
  }

  private func delete(_ id: String) async {
    if let head = heads.removeValue(forKey: id) { await discard([key(of: id)] + head.pages) }
  }

  private func discard(_ keys: some Sequence<String>) async {
    for key in keys { digests[key] = nil }
    await records.discard(keys)
  }

  private func dropDisappeared() {
    records.later("delete messages that have disappeared") { [self] in
      for (id, head) in heads where head.dueMillis <= context.serverMillis {
        do {
          try await save(try await load(id), for: id)
        } catch {
          context.events.report(error, doing: "save a timeline")
          await delete(id)  // a full disk must not keep them
        }
      }
      setTimer()
    }
  }

  private func write(_ head: TimelineHead) async throws {
    try await records.writeCached(head.encoded(), forKey: key(of: head.conversation))
  }

  private func setTimer() { disappearing.set(heads.values.map(\.dueMillis).min() ?? .max) }

  private func key(of conversation: String) -> String { Self.headPrefix + hex(conversation.utf8) }
}

extension Data {
  /// It is valid only in this process. `hashValue` would cover only the first bytes.
  fileprivate var digest: Int {
    var hasher = Hasher()
    withUnsafeBytes { hasher.combine(bytes: $0) }
    return hasher.finalize()
  }
}
