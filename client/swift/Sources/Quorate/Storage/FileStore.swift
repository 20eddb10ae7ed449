import Foundation

/// A ``Store`` with one file for each record. It does not encrypt them.
///
/// A crash leaves the old record or the new one. Each has a checksum, and reading a damaged one throws.
public struct FileStore: LockableStore {
  private static let formatVersion: UInt8 = 1
  /// The version, and the record's CRC-32.
  private static let headerBytes = 5
  private static let suffix = ".record"

  private let directory: URL
  /// The open directory, while it is locked.
  private let locked = Locked<Int32?>(nil)

  /// Creates a store in a directory of its own, which need not exist.
  public init(directory: URL) { self.directory = directory }

  /// Returns all keys. It also deletes the temporary files that crashes have left.
  public func keys() async throws -> [String] {
    try await onDiskQueue {
      let names = try unlessMissing(directory) { try FileManager.default.contentsOfDirectory(atPath: directory.path) }
      for name in names ?? [] where name.hasSuffix(AtomicFile.temporarySuffix) {
        unlink(directory.appendingPathComponent(name).path)
      }
      let keys = (names ?? []).filter { $0.hasSuffix(Self.suffix) }.map { String($0.dropLast(Self.suffix.count)) }
      return keys.filter(Self.isValid)
    }
  }

  /// Returns a record, or nil if there is none.
  public func record(forKey key: String) async throws -> Data? {
    let file = try file(forKey: key)
    return try await onDiskQueue {
      guard let content = try unlessMissing(file, { try Data(contentsOf: file) }) else { return nil }
      let record = Data(content.dropFirst(Self.headerBytes))
      guard content.prefix(Self.headerBytes) == Self.header(of: record) else {
        throw QuorateError(.internal, "\(file.path) is damaged, or was written by a newer version")
      }
      return record
    }
  }

  /// Replaces a record, and returns when it is on disk.
  public func setRecord(_ record: Data, forKey key: String) async throws {
    let target = try file(forKey: key)
    try await onDiskQueue {
      try createDirectory()
      let file = try AtomicFile(replacing: target)
      try file.append(Self.header(of: record) + record)
      try file.commit()
    }
  }

  /// Deletes a record, if there is one.
  public func removeRecord(forKey key: String) async throws {
    let file = try file(forKey: key)
    try await onDiskQueue { try unlessMissing(file) { try FileManager.default.removeItem(at: file) } ?? () }
  }

  /// Locks the directory, or returns false if it is locked. That needs no file, so it works on a full disk.
  public func tryLock() async throws -> Bool {
    try await onDiskQueue {
      try createDirectory()
      let descriptor = open(directory.path, O_RDONLY | O_CLOEXEC)
      guard descriptor >= 0 else { throw POSIXError.last }
      // A file system without locks fails in another way, and must stay usable.
      guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK else {
        close(descriptor)
        return false
      }
      locked.update { $0 = descriptor }
      return true
    }
  }

  /// Releases the lock.
  public func unlock() async {
    locked.update { descriptor in
      if let descriptor { close(descriptor) }
      descriptor = nil
    }
  }

  private func createDirectory() throws {
    try FileManager.default.createDirectory(
      at: directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
  }

  private func file(forKey key: String) throws -> URL {
    guard Self.isValid(key) else { throw QuorateError(.invalid, "\"\(key)\" is not the key of a record") }
    return directory.appendingPathComponent(key + Self.suffix)
  }

  /// Returns nil if the work fails because a file does not exist.
  private func unlessMissing<Output>(_ file: URL, _ work: () throws -> Output) throws -> Output? {
    do {
      return try work()
    } catch {
      let path = file.path
      if access(path, F_OK) != 0, errno == ENOENT { return nil }
      throw error
    }
  }

  private static func isValid(_ key: String) -> Bool {
    (1...200).contains(key.utf8.count) && key.utf8.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-".utf8.contains)
  }

  private static func header(of record: Data) -> Data {
    var crc = UInt32.max
    for byte in [UInt8](record) { crc = crcTable[Int((crc ^ UInt32(byte)) & 0xff)] ^ (crc >> 8) }
    return Data([formatVersion] + [24, 16, 8, 0].map { (shift: UInt32) in UInt8(truncatingIfNeeded: ~crc >> shift) })
  }

  private static let crcTable: [UInt32] = (0..<256).map { (byte: UInt32) in
    (0..<8).reduce(byte) { (crc: UInt32, _: Int) in crc & 1 == 0 ? crc >> 1 : 0xedb8_8320 ^ (crc >> 1) }
  }
}
