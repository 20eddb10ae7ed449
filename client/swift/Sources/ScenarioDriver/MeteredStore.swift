import Foundation
import Quorate

/// Counts a store's bytes, and plays a full disk or a crash.
actor MeteredStore: LockableStore {
  private(set) var usage: [String: Int] = [:]
  private let inner: FileStore
  private var isFull = false
  private var changesUntilExit = 0

  init(_ inner: FileStore) { self.inner = inner }

  func setFaults(isFull: Bool, changesUntilExit: Int) {
    self.isFull = isFull
    self.changesUntilExit = changesUntilExit
  }

  func keys() async throws -> [String] { try await inner.keys() }

  func record(forKey key: String) async throws -> Data? {
    let record = try await inner.record(forKey: key)
    usage["read", default: 0] += record?.count ?? 0
    return record
  }

  func setRecord(_ record: Data, forKey key: String) async throws {
    countChange()
    if isFull { throw POSIXError(.ENOSPC) }
    usage["written", default: 0] += record.count
    try await inner.setRecord(record, forKey: key)
  }

  func removeRecord(forKey key: String) async throws {
    countChange()
    try await inner.removeRecord(forKey: key)
  }

  func tryLock() async throws -> Bool { try await inner.tryLock() }

  func unlock() async { await inner.unlock() }

  private func countChange() {
    changesUntilExit -= 1
    if changesUntilExit == 0 { _exit(1) }
  }
}
