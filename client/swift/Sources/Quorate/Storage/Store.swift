import Foundation

/// Keeps one user's data between runs. ``FileStore`` is one.
///
/// Implement it to use the app's database, or to encrypt the records. A client makes one call at a time. Keys have up
/// to 200 lowercase ASCII letters, digits and hyphens, and records are at most a few MiB.
public protocol Store: Sendable {
  /// Returns all keys, in any order.
  func keys() async throws -> [String]

  /// Returns a record, or nil if there is none.
  ///
  /// - Throws: A ``QuorateError`` if it is damaged. Any other error counts as temporary.
  func record(forKey key: String) async throws -> Data?

  /// Replaces a record atomically, and returns when it is durable.
  func setRecord(_ record: Data, forKey key: String) async throws

  /// Deletes a record, if there is one.
  func removeRecord(forKey key: String) async throws
}

/// A ``Store`` that can refuse a second client, also one in another process. ``FileStore`` is one.
///
/// If your store wraps one, pass these calls on.
public protocol LockableStore: Store {
  /// Takes the lock without waiting, or returns false if it is held. The end of the process must release it.
  func tryLock() async throws -> Bool

  /// Releases the lock.
  func unlock() async
}

extension Store {
  /// Deletes everything, as after a sign-out. Close the client first.
  public func clear() async throws {
    // After a crash, what is left still has its owner.
    for key in try await keys() where key != Records.ownerKey { try await removeRecord(forKey: key) }
    try await removeRecord(forKey: Records.ownerKey)
  }
}
