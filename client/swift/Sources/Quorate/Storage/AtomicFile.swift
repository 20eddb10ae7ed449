import Foundation

private let diskQueue = DispatchQueue(label: "quorate.disk", attributes: .concurrent)

/// Runs blocking work outside the few threads that all tasks share.
func onDiskQueue<Output: Sendable>(_ work: @escaping @Sendable () throws -> Output) async throws -> Output {
  try await withCheckedThrowingContinuation { continuation in
    diskQueue.async { continuation.resume(with: Result { try work() }) }
  }
}

/// A file that replaces another when it is complete, so that a crash leaves the old content or the new.
final class AtomicFile: Sendable {
  static let temporarySuffix = ".quorate-tmp"

  private let target: URL
  private let temporary: URL
  private let handle: FileHandle

  init(replacing target: URL) throws {
    self.target = target
    temporary = target.deletingLastPathComponent().appendingPathComponent(randomHex(8) + Self.temporarySuffix)
    try Data().write(to: temporary)
    handle = try FileHandle(forWritingTo: temporary)
  }

  deinit { unlink(temporary.path) }

  func append(_ data: Data) throws { try handle.write(contentsOf: data) }

  func commit() throws {
    try handle.synchronize()
    try handle.close()
    guard rename(temporary.path, target.path) == 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    // A sandbox may allow the file but not its directory.
    let directory = open(target.deletingLastPathComponent().path, O_RDONLY)
    guard directory >= 0 else { return }
    fsync(directory)
    close(directory)
  }
}
