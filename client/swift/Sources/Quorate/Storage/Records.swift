import Foundation

/// A client's access to its store: one call at a time, in order, and only to its own user's records.
///
/// The cache changes several records together, so its jobs also run one at a time. Without a store it keeps nothing.
@QuorateActor
final class Records {
  nonisolated static let ownerKey = "owner"
  /// About what an envelope and a key add to a record.
  nonisolated static let overheadBytes = 128
  /// How long changes of cached records are gathered, to spare the device's flash memory.
  private static let writeDelayMillis: Int64 = 500

  let lock: StoreLock
  /// The first attempt to take the lock. If the store fails, each access tries again.
  let locking: Task<Void, any Error>
  /// Evicts something from the cache, or returns false.
  var makeRoom: @QuorateActor () async -> Bool = { false }

  private let store: (any Store)?
  private let identity: Identity
  private let events: EventHub
  private let scope: TaskScope
  private let queue = SerialQueue()
  private let cacheJobs = SerialQueue()
  /// The cache's jobs that wait for the next flush, by what they do.
  private var delayed: [String: @QuorateActor () async throws -> Void] = [:]
  private var isOwnerChecked = false
  private var isOwnerRecorded = false

  init(store: (any Store)?, identity: Identity, events: EventHub, scope: TaskScope) {
    self.store = store
    self.identity = identity
    self.events = events
    self.scope = scope
    lock = StoreLock(store: store, scope: scope)
    locking = queue.add { [lock] in try await lock.acquire() }
  }

  var hasStore: Bool { store != nil }

  /// Ends the client if the store is another user's. A store without an owner gets one as soon as the user is known.
  func claim() async throws { _ = try await access { _ in true }.value }

  func keys() async throws -> [String] { try await access { try await $0.keys() }.value ?? [] }

  /// It needs no lock once the owner is checked, so the outbox's files can be read after the client's end.
  func read(_ key: String) async throws -> Data? {
    guard isOwnerChecked, let store else { return try await access { try await self.open(key, in: $0)?.content }.value }
    return try await queue.add { try await self.open(key, in: store)?.content }.value
  }

  /// Writes a record of the outbox, for which the cache makes room. A job of the cache must not call it.
  func write(_ content: Data, forKey key: String) async throws {
    while true {
      do {
        return try await writeCached(content, forKey: key)
      } catch let error where error.mayBeFullDisk {
        guard await makeRoom() else { throw error }
      }
    }
  }

  /// Writes a record that the cluster can replace.
  func writeCached(_ content: Data, forKey key: String) async throws {
    _ = try await access { [identity] in
      try await $0.setRecord(Envelope(owner: identity.owner ?? "", content: content).encoded(), forKey: key)
    }.value
  }

  func remove(_ key: String) async throws { _ = try await access { try await $0.removeRecord(forKey: key) }.value }

  /// Deletes records in order. A failure is reported.
  func discard(_ keys: some Sequence<String>) async {
    for key in keys { await events.reporting("delete \(key) from the store") { try await remove(key) } }
  }

  /// Returns a record. A damaged one is reported and deleted, and a temporary failure is thrown.
  func cached<Record: Sendable>(_ key: String, decode: @QuorateActor (Data) throws -> Record) async throws -> Record? {
    do {
      return try await read(key).map { try decode($0) }
    } catch let error where error.isDamage && isOwnerChecked && (error as? QuorateError) != identity.foreignStore {
      events.report(error, doing: "read \(key) from the store")
      await discard([key])  // it may hold what the cluster has removed since
      return nil
    }
  }

  func cached<Record: WireMessage>(_ type: Record.Type, forKey key: String) async throws -> Record? {
    try await cached(key) { try Record(decoding: $0) }
  }

  /// Queues a job of the cache. A failure is reported, and the result is nil.
  @discardableResult
  func exclusive<Output: Sendable>(_ doing: String, _ job: @escaping @QuorateActor () async throws -> Output?)
    -> Task<Output?, any Error>
  {
    cacheJobs.add { [events] in await events.reporting(doing, job) }
  }

  /// Runs a job of the cache soon, and at the latest when the client ends. It replaces one that does the same.
  func later(_ doing: String, _ job: @escaping @QuorateActor () async throws -> Void) {
    guard hasStore, scope.isActive else { return }
    if delayed.isEmpty {
      scope.launch {
        try await sleep(millis: Self.writeDelayMillis)
        self.flush()
      }
    }
    delayed[doing] = job
  }

  /// Starts the delayed jobs, and returns a task that ends after them.
  @discardableResult
  func flush() -> Task<Void, any Error> {
    cacheJobs.add { [self] in
      let jobs = delayed
      delayed = [:]
      for (doing, job) in jobs { await events.reporting(doing) { try await job() } }
    }
  }

  /// Finishes the writes, and leaves the store to the next client.
  func close() async {
    flush()
    await cacheJobs.drain()
    _ = await queue.add { await self.lock.release() }.result
  }

  private func access<Output: Sendable>(_ work: @escaping @QuorateActor (any Store) async throws -> Output?)
    -> Task<Output?, any Error>
  {
    queue.add { [self] in
      guard let store else { return nil }
      try await lock.acquire()
      if !isOwnerChecked { try await checkOwner(of: store) }
      if !isOwnerRecorded, let owner = identity.owner {
        await events.reporting("write to the store") {
          try await store.setRecord(Envelope(owner: owner).encoded(), forKey: Self.ownerKey)
          isOwnerRecorded = true
        }
      }
      return try await work(store)
    }
  }

  private func checkOwner(of store: any Store) async throws {
    try await identity.waitUntilSettled()
    var owner = try await recordedOwner(of: Self.ownerKey, in: store)
    isOwnerRecorded = owner != nil
    if owner == nil {
      for key in try await store.keys() where owner == nil && key != Self.ownerKey {
        owner = try await recordedOwner(of: key, in: store)
      }
    }
    if let owner { try identity.check(storeOwner: owner) }
    isOwnerChecked = true
  }

  /// A temporary failure is thrown. A store that is locked, as before a phone's first unlock, still has its owner.
  private func recordedOwner(of key: String, in store: any Store) async throws -> String? {
    do {
      let owner = try await store.record(forKey: key).map { try Envelope(decoding: $0).owner }
      return owner == "" ? nil : owner
    } catch let error where error.isDamage {
      // The readers of the other records report those.
      if key == Self.ownerKey { events.report(error, doing: "read the store's owner") }
      return nil
    }
  }

  private func open(_ key: String, in store: any Store) async throws -> Envelope? {
    guard let envelope = try await store.record(forKey: key).map({ try Envelope(decoding: $0) }) else { return nil }
    if !envelope.owner.isEmpty { try identity.check(storeOwner: envelope.owner) }
    return envelope
  }
}

extension Error {
  /// Whether the record will never be readable.
  fileprivate var isDamage: Bool { self is QuorateError || self is WireDecodingError }

  /// A store that is only locked, as on a locked phone, must keep its cache. The errors of other stores are unknown.
  fileprivate var mayBeFullDisk: Bool {
    if let error = self as? POSIXError { return [.ENOSPC, .EDQUOT].contains(error.code) }
    return (self as? CocoaError)?.code != .fileWriteNoPermission
  }
}
