/// The state behind a ``Timeline``: it reads pages, and then applies the log's entries to them.
@QuorateActor
final class TimelineModel {
  /// How many messages may arrive on top of those that were loaded, before the oldest are dropped.
  private static let maxGrowth = 1000
  /// How long a subscription must last for the backoff between subscriptions to start again.
  private static let steadyMillis: Int64 = 1000

  private let context: Context
  private let stored: StoredTimelines?
  private let scope: TaskScope
  private let shown: Observed<Timeline.State>
  private let pages: HistoryPages
  private let streams: StreamReader
  private let receipts: ReceiptCounts
  private let disappearing: DueTimer
  /// Is held during each read of a page and each entry, so that no page misses an entry.
  private let lock = AsyncLock()
  private let changed = Signal()

  /// Its offset is that of the last applied entry. A page may be newer, which later entries repair.
  private var span = MessageSpan()
  private var isLoaded = false
  private var error: QuorateError?
  /// Where the first load opens.
  private var target: Timeline.Target?
  private var capacity: Int
  /// Counts the jumps. Only the latest takes effect.
  private var jumps = 0
  /// Receipts are pushed only while a node serves the subscription, so those up to here must be read.
  private var receiptsMissedUpto: UInt64 = 0

  init(
    context: Context, stored: StoredTimelines, scope: TaskScope, shown: Observed<Timeline.State>, pages: HistoryPages,
    at target: Timeline.Target?
  ) {
    let id = pages.conversation
    self.context = context
    self.stored = pages.thread.isEmpty ? stored : nil
    self.scope = scope
    self.shown = shown
    self.pages = pages
    self.target = target
    capacity = pages.pageSize + Self.maxGrowth
    streams = StreamReader(link: context.link, scope: scope, conversation: id)
    receipts = ReceiptCounts(context: context, scope: scope, conversation: id)
    disappearing = DueTimer(context: context, scope: scope)

    streams.onChange = { [weak self] in self?.show() }
    receipts.onChange = { [weak self] in self?.show() }
    disappearing.onDue = { [weak self] in self?.show() }
    context.events.listen(during: scope) { [streams, receipts] event in
      if case .piece(let piece) = event, piece.conversation == id { streams.take(piece) }
      if case .receipt(let receipt) = event, receipt.conversation == id { receipts.take([receipt]) }
    }
    self.stored?.claim(id, for: self)
    scope.onCancel {
      stored.claim(nil, for: self)
      self.changed.notify()
    }
    scope.launch { try await self.run() }
  }

  func loadOlder() async throws {
    let oldest = span.messages.first?.seq
    guard isLoaded else { return }
    try await lock.withLock {
      guard span.more, span.messages.first?.seq == oldest else { return }
      let bound = oldest ?? span.newerFrom
      let page = try await pages.older(than: bound)
      let older = bound == nil ? page.messages.filter { $0.offset <= span.offset } : page.messages
      span.messages = older + span.messages
      span.more = page.more
      showRead(older)
    }
  }

  func loadNewer() async throws {
    guard let from = span.newerFrom else { return }
    try await lock.withLock {
      guard span.newerFrom == from else { return }
      let page = try await pages.newer(from: from)
      span.messages += page.messages
      span.newerFrom = page.newerFrom
      showRead(page.messages)
    }
  }

  func jump(to wanted: Timeline.Target) async throws -> Message? {
    jumps += 1
    let number = jumps
    if let held = span.find(wanted) {
      if !isLoaded { target = .seq(held.seq) }  // a message from the store must still be there after the load
      return held
    }
    let seq = try await pages.resolve(wanted)
    return try await replaceMessages(jump: number) { try await pages.around(seq) } ? span.nearest(to: seq) : nil
  }

  func jumpToLatest() async throws {
    jumps += 1
    target = nil
    guard span.newerFrom != nil else { return }
    _ = try await replaceMessages(jump: jumps) { try await pages.older(than: nil) }
  }

  /// Returns false if a later jump has overtaken this one.
  private func replaceMessages(jump number: Int, read: @QuorateActor () async throws -> MessageSpan) async throws
    -> Bool
  {
    try await changed.wait { isLoaded || error != nil || !scope.isActive }
    guard scope.isActive else { throw context.link.ended ?? .closedByCaller }
    return try await lock.withLock {
      if let error { throw error }
      var next = try await read()
      guard number == jumps else { return false }
      next.offset = span.offset
      span = next
      showRead(next.messages)
      return true
    }
  }

  private func run() async throws {
    if let saved = await stored?.read(pages.conversation) {
      let found = MessageSpan(messages: saved.messages.filter { pages.selects($0) }, more: saved.more)
      if target.map({ found.find($0) != nil }) ?? true { span = found }
      show()
    }
    do {
      guard !pages.conversation.isEmpty else { throw QuorateError(.invalid, "the conversation's id is empty") }
      try await keepCurrent()
    } catch let failure as QuorateError {
      error = failure
      show()
      stored?.claim(nil, for: self)
    }
  }

  private func keepCurrent() async throws {
    var rounds = 0
    while true {
      let began = monotonicMillis()
      do {
        if error == nil { try await load() } else { try await loadAfterJoin() }
        try await follow()
      } catch let failure as QuorateError where context.link.ended == nil && failure.isAccessLost {
        try await lock.withLock {
          (span, isLoaded, error) = (MessageSpan(), false, failure)
          show()
          stored?.delete(pages.conversation)
        }
      } catch let failure as QuorateError where failure.code == .startOver {
        // The next load finds a new position.
      }
      rounds = monotonicMillis() - began >= Self.steadyMillis ? 1 : rounds + 1
      try await sleep(millis: backoff(rounds))
    }
  }

  private func load() async throws {
    try await lock.withLock {
      var next: MessageSpan
      var wanted: Timeline.Target?
      repeat {
        wanted = target
        if let around = try await readAround(wanted) { next = around } else { next = try await readHeld() }
      } while wanted != target
      if !isLoaded { capacity = next.messages.count + Self.maxGrowth }
      (span, target, isLoaded, error) = (next, nil, true, nil)
      receipts.invalidate()
      showAndSave()
    }
  }

  private func readAround(_ target: Timeline.Target?) async throws -> MessageSpan? {
    guard let target else { return nil }
    do {
      return try await pages.around(try await pages.resolve(target))
    } catch let failure as QuorateError where failure.code == .notFound {
      context.events.report(failure, doing: "open a timeline")
      return nil
    }
  }

  /// Reads the last page, and as many more as it takes to replace the messages that were loaded before.
  private func readHeld() async throws -> MessageSpan {
    let held = isLoaded ? span.messages : []
    let (oldest, pageSize) = (held.first?.seq ?? .max, pages.pageSize)
    var next = try await pages.older(than: span.newerFrom, limit: max(held.count, pageSize)) {
      $0.count >= capacity || ($0.count >= pageSize && $0[$0.count - 1].seq <= oldest)
    }
    let surplus = min(next.messages.lowerBound(of: oldest), max(next.messages.count - pageSize, 0))
    next.messages.removeFirst(surplus)
    next.more = next.more || surplus > 0
    next.newerFrom = span.newerFrom
    return next
  }

  /// Subscribes to the user's log before it reads, so that no join falls between the two.
  private func loadAfterJoin() async throws {
    let log = try await context.subscriptions.open("", after: nil)
    defer { log.close() }
    do {
      try await load()
    } catch let failure as QuorateError where failure.isAccessLost {
      let joinable = community(of: pages.conversation) ?? pages.conversation
      while try await log.next().joined?.conversation != joinable {}
      try await load()
    }
  }

  /// Applies entries. It returns when the messages must be read again, which also tells whether the user still may.
  private func follow() async throws {
    do {
      let log = try await context.subscriptions.open(pages.conversation, after: span.offset)
      defer { log.close() }
      log.onServed = { [self] in
        receiptsMissedUpto = log.buffer.last
        receipts.refresh(span.messages)
      }
      log.onServed?()
      while true {
        let first = try await log.next()
        guard try await lock.withLock({ takeEntries(from: first, of: log) }) else { return }
      }
    } catch let failure as QuorateError where failure.code == .notMember {
      return
    }
  }

  /// Applies all entries that have arrived, and shows the result once. Returns false if one invalidates the messages.
  private func takeEntries(from first: LogEntry, of log: LogReader) -> Bool {
    defer { showAndSave() }
    var next: LogEntry? = first
    while let entry = next {
      if invalidates(entry) { return false }
      take(entry)
      next = log.nextQueued()
    }
    return true
  }

  private func invalidates(_ entry: LogEntry) -> Bool {
    switch entry.what {
    case .policyChanged: true
    case .membersAdded(let change), .membersRemoved(let change): change.users.contains(context.user)
    case .rewritten(let range): !span.more || range.uptoSeq >= span.messages.first?.seq ?? 0
    default: false
    }
  }

  private func take(_ entry: LogEntry) {
    span.offset = entry.offset
    if let message = entry.message {
      guard pages.selects(message), span.newerFrom == nil else { return }
      if entry.offset <= receiptsMissedUpto { receipts.refresh([message]) }
    }
    if entry.cleared != nil { span.more = false }
    if let trimmed = entry.trimmed, let oldest = span.messages.first, trimmed.uptoSeq &+ 1 >= oldest.seq {
      span.more = false
    }
    span.messages.apply(entry, user: context.user)
    if span.messages.count > capacity {
      span.messages.removeFirst(span.messages.count - capacity)
      span.more = true
    }
  }

  private func showRead(_ added: [Message]) {
    capacity = span.messages.count + Self.maxGrowth
    showAndSave()
    receipts.refresh(added)
  }

  private func showAndSave() {
    show()
    guard scope.isActive else { return }
    // The store keeps the newest messages. Away from them, its record is checked like that of a closed timeline.
    stored?.claim(span.newerFrom == nil ? pages.conversation : nil, for: self)
    if span.newerFrom == nil {
      stored?.put(pages.conversation, messages: span.messages, more: span.more, offset: span.offset)
    }
  }

  private func show() {
    guard scope.isActive else { return }
    span.messages.removeDue(at: context.serverMillis)
    streams.extend(&span.messages)
    receipts.drop(before: span.messages.first?.seq ?? .max)
    disappearing.set(span.messages.nextDue)
    shown.update {
      ($0.messages, $0.more, $0.moreNewer) = (span.messages, span.more, span.newerFrom != nil)
      ($0.loaded, $0.receipts, $0.error) = (isLoaded, receipts.counts, error)
    }
    changed.notify()
    // An empty list cannot be scrolled to load more.
    guard span.messages.isEmpty, span.newerFrom != nil else { return }
    scope.launch { [self] in await context.events.reporting("load newer messages") { try await loadNewer() } }
  }
}
