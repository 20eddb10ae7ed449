import Foundation

/// The state behind ``Outbox``.
@QuorateActor
final class OutboxModel {
  /// The cluster remembers a client id for a day. An hour is left for clocks that differ.
  private static let maxAgeMillis: Int64 = 23 * 3_600_000
  private static let maxUnsent = 10_000
  /// The cluster's limit for one message.
  private static let maxFiles = 20
  private static let prefix = "unsent-"

  private let context: Context
  private let shown: Observed<[Unsent]>
  private let contents: UnsentFiles
  /// Runs each change of both the store and the items. A cancelled caller must not leave one half done.
  private let changes = SerialQueue()
  private let changed = Signal()
  /// For each conversation, the message that is being sent.
  private var sending: [String: (key: String, task: Task<Void, Never>)] = [:]
  private var isLoaded = false
  private var lastNumber: UInt64 = 0
  private var items: [Unsent] = [] {
    didSet { shown.update { $0 = items } }
  }

  init(context: Context, shown: Observed<[Unsent]>) {
    self.context = context
    self.shown = shown
    contents = UnsentFiles(records: context.records)
    context.scope.onCancel { [changed] in
      shown.finish()
      changed.notify()
    }
    startLoading()
    // A store that has failed may have recovered.
    context.events.listen(during: context.scope) { event in
      if case .connection = event, !self.isLoaded { self.startLoading() }
    }
  }

  func add(_ draft: SendMessage, files: [FileSource]) async throws -> Unsent {
    var draft = draft
    if draft.clientID.isEmpty { draft.clientID = randomHex(16) }
    try validate(draft, files: files)
    return try await change { [self, draft] in
      guard find(draft.clientID) == nil else { throw QuorateError(.exists, "this client id is queued already") }
      guard items.count < Self.maxUnsent else { throw QuorateError(.limit, "the outbox has \(items.count) messages") }
      lastNumber += 1
      let key = "\(Self.prefix)\(hex(lastNumber, digits: 16))-\(randomHex(8))"
      let item = Unsent(key: key, record: UnsentRecord(draft: draft, millis: wallMillis(), files: files.map(\.summary)))
      do {
        try await contents.save(files, of: key)
        try await write(item)
      } catch {
        // A store may fail after the write, and the next run must not send the message.
        try? await context.records.write(nil, forKey: key)
        try? await contents.delete(of: item)  // a full store needs the room
        throw error
      }
      items.append(item)
      return item
    }
  }

  func waitUntilLoaded() async throws { try await change {} }

  func flush() async throws {
    try await waitUntilLoaded()
    try await changed.wait { sending.isEmpty || !context.scope.isActive }
    if let ended = context.link.ended { throw ended }
  }

  func retry(_ id: String) async throws {
    try await change { [self] in
      guard var item = find(id), item.failure != nil else { return }
      if item.conversation.isEmpty {  // its record could not be read, and must not be overwritten
        if let again = await read(item.key) { replace(again) }
        return
      }
      (item.record.failure, item.record.millis) = (nil, wallMillis())
      try await write(item)
      replace(item)
    }
  }

  func discard(_ id: String) async throws {
    try await change { [self] in
      guard var item = find(id) else { return }
      if sending[item.conversation]?.key == item.key { sending.removeValue(forKey: item.conversation)?.task.cancel() }
      do {
        try await context.records.write(nil, forKey: item.key)
      } catch {
        // This run must not send it. The next one would, so the app must still see it.
        item.record.failure = QuorateError(wrapping: error, as: .internal, doing: "discard the message").wireError
        item.progress = nil
        replace(item)
        throw error
      }
      await forget(item)
    }
  }

  func files(of id: String) -> [FileSource] { find(id).map { contents.sources(of: $0) } ?? [] }

  func waitForChanges() async { await changes.drain() }

  private func startLoading() {
    context.scope.launch { [self] in await context.events.reporting("read the outbox") { try await waitUntilLoaded() } }
  }

  private func validate(_ draft: SendMessage, files: [FileSource]) throws {
    guard !draft.transient else { throw QuorateError(.invalid, "a transient message cannot be queued") }
    guard files.isEmpty || (files.count <= Self.maxFiles && draft.body.isEmpty) else {
      throw QuorateError(.invalid, "a message can have up to \(Self.maxFiles) files, with a text or elements")
    }
    guard Request(op: draft.requestOp).encoded().count <= Link.maxRequestBytes else {
      throw QuorateError(.limit, "the message exceeds \(Link.maxRequestBytes) bytes")
    }
  }

  /// Runs a change after the store is read. If reading it has failed, it tries again.
  private func change<Output: Sendable>(_ body: @escaping @QuorateActor () async throws -> Output) async throws
    -> Output
  {
    if let ended = context.link.ended { throw ended }
    return try await changes.add { [self] in
      defer { sendNext() }
      if !isLoaded { try await load() }
      return try await body()
    }.value
  }

  private func load() async throws {
    let all = try await context.records.keys()
    let keys = all.filter { $0.hasPrefix(Self.prefix) }.sorted()
    var loaded: [Unsent] = []
    for key in keys {
      if let item = await read(key) { loaded.append(item) }
    }
    if let ended = context.link.ended, ended != .closedByCaller { throw ended }
    lastNumber = keys.last.flatMap { UInt64($0.dropFirst(Self.prefix.count).prefix(16), radix: 16) } ?? 0
    (items, isLoaded) = (loaded, true)
    await context.events.reporting("clean up the store") { try await contents.sweep(all, keeping: Set(keys)) }
  }

  /// An unreadable record becomes a failed message, so that the app learns of it.
  private func read(_ key: String) async -> Unsent? {
    do {
      return try await context.records.read(key).map { Unsent(key: key, record: try UnsentRecord(decoding: $0)) }
    } catch {
      let failure = QuorateError(wrapping: error, as: .internal, doing: "read \(key) from the store")
      context.events.report(failure, doing: "read the outbox")
      return Unsent(key: key, record: UnsentRecord(draft: SendMessage(clientID: key), failure: failure.wireError))
    }
  }

  private func sendNext() {
    for item in items where item.record.failure == nil && sending[item.conversation] == nil {
      sending[item.conversation] = (item.key, context.scope.launch { try await self.deliver(item) })
    }
    changed.notify()
  }

  private func deliver(_ item: Unsent) async throws {
    var failure: QuorateError?
    do {
      var draft = item.draft
      draft.elements += try await uploadFiles(of: item)
      try await context.link.call(draft, PendingCall.Rules(notAfterMillis: item.millis &+ Self.maxAgeMillis))
    } catch {
      try Task.checkCancellation()  // it was discarded, or stays for the next client
      failure = QuorateError(wrapping: error, as: .invalid, doing: "send a file")
    }
    changes.add { [self, failure] in
      guard sending[item.conversation]?.key == item.key else { return }
      var done = item
      done.record.failure = failure?.wireError
      // If the store fails, the next run sends the message again, which is harmless.
      await context.events.reporting("update the outbox") {
        try await context.records.write(failure == nil ? nil : done.record.encoded(), forKey: item.key)
      }
      if failure == nil { await forget(done) } else { replace(done) }
      sending[item.conversation] = nil
      sendNext()
    }
  }

  private func uploadFiles(of item: Unsent) async throws -> [MessageElement] {
    let files = contents.sources(of: item)
    let total = files.reduce(0) { $0 + $1.size }
    var elements: [MessageElement] = []
    for (index, file) in files.enumerated() {
      let before = files[..<index].reduce(0) { $0 + $1.size }
      let transfer = Transfer(context: context, conversation: item.conversation) {
        var moved = item
        moved.progress = TransferProgress(bytes: before + $0.bytes, total: total)
        self.replace(moved)
      }
      // The key resumes the upload after a restart. It changes with a retry, because uploads expire.
      elements.append(try await transfer.upload(file, key: "\(item.key)-\(item.millis)-\(index)"))
    }
    return elements
  }

  private func find(_ id: String) -> Unsent? { items.first { $0.id == id } }

  private func write(_ item: Unsent) async throws {
    try await context.records.write(item.record.encoded(), forKey: item.key)
  }

  private func replace(_ item: Unsent) {
    if let index = items.firstIndex(where: { $0.key == item.key }) { items[index] = item }
  }

  private func forget(_ item: Unsent) async {
    items.removeAll { $0.key == item.key }
    await context.events.reporting("delete the files of a message") { try await contents.delete(of: item) }
  }
}
