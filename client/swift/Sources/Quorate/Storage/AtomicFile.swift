import Foundation

private let diskQueue = DispatchQueue(label: "quorate.disk", attributes: .concurrent)

/// Runs blocking work outside the few threads that all tasks share.
func onDiskQueue<Output: Sendable>(_ work: @escaping @Sendable () throws -> Output) async throws -> Output {
  try await withCheckedThrowingContinuation { continuation in
    diskQueue.async { continuation.resume(with: Result { try work() }) }
  }
}

extension POSIXError {
  static var last: POSIXError { POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
}

/// A file that replaces another when it is complete, so that a crash leaves the old content or the new.
final class AtomicFile: Sendable {
  static let temporarySuffix = ".quorate-tmp"

  private let target: URL
  private let temporary: URL
  private let handle: FileHandle
  /// A directory that exists only for the temporary file. Nil: that is beside the target.
  private let staging: URL?

  init(replacing target: URL, staging: URL? = nil) throws {
    self.target = target
    self.staging = staging
    let directory = staging ?? target.deletingLastPathComponent()
    temporary = directory.appendingPathComponent(randomHex(8) + Self.temporarySuffix)
    try Data().write(to: temporary)
    handle = try FileHandle(forWritingTo: temporary)
  }

  /// Replaces a file outside the store. A sandboxed app may write the file of a save panel, but nothing beside it.
  static func replacingUserFile(_ target: URL) throws -> AtomicFile {
    do {
      return try AtomicFile(replacing: target)
    } catch let error as CocoaError where error.code == .fileWriteNoPermission {
      let staging = try FileManager.default.url(
        for: .itemReplacementDirectory, in: .userDomainMask, appropriateFor: target, create: true)
      return try AtomicFile(replacing: target, staging: staging)
    }
  }

  deinit {
    unlink(temporary.path)
    if let staging { rmdir(staging.path) }
  }

  func append(_ data: Data) throws { try handle.write(contentsOf: data) }

  func commit() throws {
    try handle.synchronize()
    try handle.close()
    guard rename(temporary.path, target.path) == 0 else { throw POSIXError.last }
    // A sandbox may allow the file but not its directory.
    let directory = open(target.deletingLastPathComponent().path, O_RDONLY)
    guard directory >= 0 else { return }
    fsync(directory)
    close(directory)
  }
}
