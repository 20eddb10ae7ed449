/// Keeps a second client off a store.
@QuorateActor
final class StoreLock {
  /// How long the previous client may take to close.
  private static let waitMillis: Int64 = 5000
  /// The stores of this process that are objects and in use. They need no lock of their own.
  private static var claimed: Set<ObjectIdentifier> = []

  var onRefusal: @QuorateActor (QuorateError) -> Void = { _ in }

  private let lockable: (any LockableStore)?
  private let object: ObjectIdentifier?
  private let scope: TaskScope
  private var isHeld = false
  private var refusal: QuorateError?

  init(store: (any Store)?, scope: TaskScope) {
    self.scope = scope
    lockable = store as? any LockableStore
    object = store.flatMap { type(of: $0) is AnyClass ? ObjectIdentifier($0 as AnyObject) : nil }
  }

  /// Takes the lock, unless it is held. After a refusal or a release, it always throws.
  func acquire() async throws {
    if let refusal { throw refusal }
    let deadline = monotonicMillis() + Self.waitMillis
    while !isHeld, try await !attempt() {
      guard scope.isActive, monotonicMillis() < deadline else {
        let error = QuorateError(.conflict, "another client uses this store: close it first", op: "store.lock")
        refusal = error
        onRefusal(error)
        throw error
      }
      try await sleep(millis: 50)
    }
  }

  func release() async {
    refusal = refusal ?? .closedByCaller
    guard isHeld else { return }
    isHeld = false
    await lockable?.unlock()
    if let object { Self.claimed.remove(object) }
  }

  private func attempt() async throws -> Bool {
    if let object, !Self.claimed.insert(object).inserted { return false }
    defer { if let object, !isHeld { Self.claimed.remove(object) } }
    isHeld = try await lockable?.tryLock() ?? true
    return isHeld
  }
}
