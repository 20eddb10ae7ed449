/// Keeps what the device has from the cluster current.
///
/// An open timeline saves itself. The other stored ones catch up when the chat list says that they are behind. They are
/// also compared with the cluster, so that the device does not keep what was removed there: on each connection, when a
/// chat leaves the list, and every five minutes.
@QuorateActor
final class Cache {
  private static let checkedAtOnce = 50
  private static let refreshedAtOnce = 8
  private static let checkMillis: Int64 = 5 * 60_000
  /// How long a loaded timeline may take to get an entry. It never gets one that the user cannot see.
  private static let entryMillis: Int64 = 10_000
  /// Further behind, the history is cheaper than the log.
  private static let maxEntries: UInt64 = 1000

  let views: OpenViews
  let chats: StoredChats
  let timelines: StoredTimelines

  private let context: Context
  /// The offset that each conversation is known to have reached. `.max` stands for the end of its log.
  private var behind: [String: UInt64] = [:]
  private var refreshing: [String: Task<Void, Never>] = [:]
  private var needsCheck = false

  init(context: Context, maxBytes: Int) {
    self.context = context
    views = OpenViews(context: context)
    chats = StoredChats(context: context, maxBytes: maxBytes / 2)
    timelines = StoredTimelines(context: context, chats: chats, views: views, maxBytes: maxBytes)
    guard context.records.hasStore else { return }
    context.events.listen(during: context.scope) { self.take($0) }
    context.scope.launch { try await self.keepCurrent() }
  }

  /// Waits until the open timelines of a conversation have an entry, and the stored one is about to.
  ///
  /// A command that had run before has the offset 0, which stands for the end of the log.
  func reach(_ offset: UInt64, in id: String) async throws {
    try await waitForOpen(offset, in: id)
    if await timelines.conversations().contains(id) { await refresh(id, upto: offset == 0 ? .max : offset) }
    try await waitForOpen(offset, in: id)  // one may have opened meanwhile
    try Task.checkCancellation()
  }

  /// Applies the log since a stored timeline's offset. Returns nil if the history must be read.
  func catchUp(_ stored: StoredTimeline, in id: String) async throws -> StoredTimeline? {
    var span = stored.span
    while true {
      let batch: LogBatch
      do {
        batch = try await context.link.call(ReadLog(log: LogRef(conversation: id), after: span.offset, limit: 256))
      } catch let error as QuorateError where error.isAccessLost || error.code == .startOver {
        return nil
      }
      guard stored.droppedMillis <= context.serverMillis else { return nil }  // by now, a node has told its time
      guard !batch.ended, batch.last &- stored.span.offset <= Self.maxEntries else { return nil }
      for entry in batch.entries {
        guard !span.isInvalidated(by: entry, user: context.user) else { return nil }
        span.apply(entry, user: context.user)
      }
      guard batch.upto > span.offset || batch.upto >= batch.last else { return nil }
      span.offset = batch.upto
      if batch.upto >= batch.last { break }
    }
    span.messages = span.messages.map { $0.inConversation(id) }
    return StoredTimeline(span: span, isPartial: stored.isPartial)
  }

  private func waitForOpen(_ offset: UInt64, in id: String) async throws {
    try await views.wait(
      millis: Self.entryMillis, for: { views.timelines(of: id) },
      until: { views.timelines(of: id).allSatisfy { $0.offset >= offset } })
  }

  private func take(_ event: ClientEvent) {
    switch event {
    case .connection(.connected):
      needsCheck = true
    case .chats(let change):
      needsCheck = needsCheck || !change.gone.isEmpty
      for chat in change.chats { note(chat.lastOffset, of: chat.id) }
    default:
      return
    }
    views.changed.notify()
  }

  private func note(_ offset: UInt64, of id: String) { behind[id] = max(behind[id] ?? 0, offset) }

  /// The others stay in `behind`, because their timelines may close before they have caught up.
  private var closedBehind: [String] { behind.keys.filter { !views.isSaving($0) } }

  private func keepCurrent() async throws {
    _ = await timelines.conversations()  // messages also disappear offline
    var due = monotonicMillis() + Self.checkMillis
    while true {
      try await views.changed.wait(millis: due - monotonicMillis()) { needsCheck || !closedBehind.isEmpty }
      try Task.checkCancellation()
      if needsCheck || monotonicMillis() >= due {
        needsCheck = false
        await context.events.reporting("check stored timelines") { try await checkAll() }
        due = monotonicMillis() + Self.checkMillis
      }
      for some in closedBehind.chunks(of: Self.refreshedAtOnce) {
        let tasks = some.map { id in
          context.scope.launch { await self.refresh(id, upto: self.behind.removeValue(forKey: id) ?? 0) }
        }
        for task in tasks { await task.value }
      }
    }
  }

  private func checkAll() async throws {
    for some in await timelines.conversations().sorted().chunks(of: Self.checkedAtOnce) {
      for head in try await context.link.call(GetUnread(conversations: some)).unreads {
        let id = head.conversation
        let isAhead = timelines.offset(of: id) ?? 0 > head.lastOffset  // as after a restore of the cluster
        note(head.error != nil || isAhead || timelines.hasDroppedEarly(id) ? .max : head.lastOffset, of: id)
      }
    }
  }

  /// Catches a closed timeline up, unless it has the offset. A failure is reported.
  private func refresh(_ id: String, upto offset: UInt64) async {
    while context.scope.isActive, let running = refreshing[id] { await running.value }
    guard let stored = timelines.offset(of: id), stored < offset else { return }
    guard !views.isSaving(id) else { return note(offset, of: id) }
    let task = context.scope.launch { [self] in
      defer { refreshing[id] = nil }
      guard let old = await timelines.read(id) else { return }
      do {
        let fresh = try await newest(after: old, in: id)
        if timelines.offset(of: id) == old.span.offset { timelines.put(fresh, for: id) }
      } catch {
        context.events.report(error, doing: "refresh a stored timeline")
      }
    }
    refreshing[id] = task
    await task.value
  }

  /// Returns nil if the user has lost access.
  private func newest(after old: StoredTimeline, in id: String) async throws -> StoredTimeline? {
    if let fresh = try await catchUp(old, in: id) { return fresh }
    // Replies must not displace the messages that were shown, and nor must a page that is cut by its size.
    let filter: Timeline.Filter = old.isPartial && old.span.messages.first?.thread == "" ? .withoutReplies : .all
    let pages = HistoryPages(link: context.link, conversation: id, filter: filter, pageSize: StoredTimelines.maxSaved)
    let count = min(old.span.messages.count, StoredTimelines.maxSaved)
    do {
      return StoredTimeline(span: try await pages.older(than: nil) { $0.count >= count }, isPartial: filter != .all)
    } catch let error as QuorateError where error.isAccessLost && context.link.ended == nil {
      return nil
    }
  }
}
