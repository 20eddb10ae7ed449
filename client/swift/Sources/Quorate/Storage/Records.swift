import Foundation

/// A client's access to its store: one call at a time, in order, and only to its own user's records.
///
/// Without a store it keeps nothing.
@QuorateActor
final class Records {
  nonisolated static let ownerKey = "owner"
  /// How long changes of cached records are gathered, to spare the device's flash memory.
  private static let writeDelayMillis: Int64 = 500

  private let store: (any Store)?
  private let identity: Identity
  private let events: EventHub
  private let scope: TaskScope
  private let queue = SerialQueue()
  /// Cached records that wait to be written. Nil deletes one.
  private var dirty: [String: (any WireMessage)?] = [:]
  private var isOwnerChecked = false
  private var isOwnerRecorded = false

  init(store: (any Store)?, identity: Identity, events: EventHub, scope: TaskScope) {
    self.store = store
    self.identity = identity
    self.events = events
    self.scope = scope
    scope.onCancel { self.flush() }
  }

  var hasStore: Bool { store != nil }

  /// Ends the client if the store is another user's. A store without an owner gets one as soon as the user is known.
  func claim() async throws { _ = try await access { _ in true }.value }

  func keys() async throws -> [String] { try await access { try await $0.keys() }.value ?? [] }

  func read(_ key: String) async throws -> Data? {
    try await access { try await self.open(key, in: $0)?.content }.value
  }

  /// Queues a write at once. Nil deletes the record.
  @discardableResult
  func startWriting(_ content: Data?, forKey key: String) -> Task<Void?, any Error> {
    access { [identity] store in
      guard let content else { return try await store.removeRecord(forKey: key) }
      return try await store.setRecord(Envelope(owner: identity.owner ?? "", content: content).encoded(), forKey: key)
    }
  }

  func write(_ content: Data?, forKey key: String) async throws {
    _ = try await startWriting(content, forKey: key).value
  }

  /// Returns a record that the cluster can replace. One that cannot be read is reported, and counts as absent.
  func cached<Record: WireMessage>(_ type: Record.Type, forKey key: String) async -> Record? {
    if let waiting = dirty[key] { return waiting as? Record }
    do {
      return try await read(key).map { try Record(decoding: $0) }
    } catch {
      events.report(error, doing: "read \(key) from the store")
      // A damaged record may hold what the cluster has removed since.
      if error.isDamage, !dirty.keys.contains(key) { cache(nil, forKey: key) }
      return nil
    }
  }

  /// Writes a record that the cluster can replace: soon, and at the latest when the client ends.
  func cache(_ record: (any WireMessage)?, forKey key: String) {
    guard hasStore, scope.isActive else { return }
    if dirty.isEmpty {
      scope.launch {
        try await sleep(millis: Self.writeDelayMillis)
        self.flush()
      }
    }
    dirty.updateValue(record, forKey: key)
  }

  /// Starts to write the cached records.
  func flush() {
    for (key, record) in dirty {
      let write = startWriting(record?.encoded(), forKey: key)
      scope.launch { [events] in await events.reporting("write \(key) to the store") { try await write.value } }
    }
    dirty = [:]
  }

  func waitForWrites() async { await queue.drain() }

  private func access<Output: Sendable>(_ work: @escaping @QuorateActor (any Store) async throws -> Output?)
    -> Task<Output?, any Error>
  {
    queue.add { [self] in
      guard let store else { return nil }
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
}
