/// Owns the stored timelines. An open ``Timeline`` keeps its record current.
///
/// The others are compared with the cluster, so that the device does not keep what was removed there: on each
/// connection, when a chat leaves the list, and every five minutes.
@QuorateActor
final class StoredTimelines {
  private static let prefix = "timeline-"
  private static let maxSaved = 200
  private static let checkedAtOnce = 50
  private static let checkMillis: Int64 = 5 * 60_000

  private struct Version {
    /// Tells whether a record has been written meanwhile.
    let number: Int
    let offset: UInt64
    let count: Int
    var due: Int64
  }

  private let context: Context
  private let disappearing: DueTimer
  private let wake = Signal()
  private var needsCheck = true
  private var versions: [String: Version] = [:]
  private var lastNumber = 0
  /// The conversation of each timeline that keeps its record current.
  private var claims: [ObjectIdentifier: String] = [:]

  init(context: Context) {
    self.context = context
    disappearing = DueTimer(context: context, scope: context.scope)
    guard context.records.hasStore else { return }
    disappearing.onDue = { [weak self] in self?.dropDisappeared() }
    context.events.listen(during: context.scope) { event in
      switch event {
      case .connection(.connected): self.needsCheck = true
      case .chats(let change) where !change.gone.isEmpty: self.needsCheck = true
      default: return
      }
      self.wake.notify()
    }
    context.scope.launch { try await self.keepCurrent() }
  }

  /// Leaves a conversation's record to a timeline. Nil ends its claim.
  func claim(_ conversation: String?, for timeline: AnyObject) { claims[ObjectIdentifier(timeline)] = conversation }

  func read(_ conversation: String) async -> TimelineRecord? {
    await context.records.cached(TimelineRecord.self, forKey: key(of: conversation))
  }

  func put(_ conversation: String, messages: [Message], more: Bool, offset: UInt64) {
    guard context.records.hasStore else { return }
    let record = TimelineRecord(
      conversation: conversation, messages: Array(messages.suffix(Self.maxSaved)),
      more: more || messages.count > Self.maxSaved, offset: offset)
    context.records.cache(record, forKey: key(of: conversation))
    note(record)
  }

  func delete(_ conversation: String) {
    context.records.cache(nil, forKey: key(of: conversation))
    versions[conversation] = nil
  }

  private func keepCurrent() async throws {
    let (events, records) = (context.events, context.records)
    let keys = await events.reporting("list the store") { try await records.keys() }
    for key in keys ?? [] where key.hasPrefix(Self.prefix) {
      guard let record = await records.cached(TimelineRecord.self, forKey: key) else { continue }
      if versions[record.conversation] == nil { note(record) }
    }
    while true {
      try await wake.wait(millis: Self.checkMillis) { needsCheck }
      try Task.checkCancellation()
      needsCheck = false
      for some in Set(versions.keys).subtracting(claims.values).sorted().chunks(of: Self.checkedAtOnce) {
        let heads = await events.reporting("check stored timelines") {
          try await context.link.call(GetUnread(conversations: some)).unreads
        }
        for head in heads ?? [] { await events.reporting("refresh a stored timeline") { try await refresh(head) } }
      }
    }
  }

  private func refresh(_ head: Unread) async throws {
    let id = head.conversation
    guard let version = versions[id], head.error != nil || version.offset != head.lastOffset else { return }
    do {
      let page = try await context.link.call(History(conversation: id, limit: UInt32(max(version.count, 20))))
      guard versions[id]?.number == version.number else { return }
      put(id, messages: page.messages.reversed(), more: page.more, offset: page.lastOffset)
    } catch let error as QuorateError where error.isAccessLost && context.link.ended == nil {
      if versions[id]?.number == version.number { delete(id) }
    }
  }

  private func dropDisappeared() {
    for (id, version) in versions where version.due <= context.serverMillis {
      versions[id]?.due = .max
      context.scope.launch { [self] in
        guard var record = await read(id), versions[id]?.number == version.number else { return }
        record.messages.removeDue(at: context.serverMillis)
        put(id, messages: record.messages, more: record.more, offset: record.offset)
      }
    }
    setTimer()
  }

  private func note(_ record: TimelineRecord) {
    lastNumber += 1
    versions[record.conversation] = Version(
      number: lastNumber, offset: record.offset, count: record.messages.count, due: record.messages.nextDue)
    setTimer()
  }

  private func setTimer() { disappearing.set(versions.values.map(\.due).min() ?? .max) }

  private func key(of conversation: String) -> String { Self.prefix + hex(conversation.utf8) }
}
