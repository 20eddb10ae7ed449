import Foundation

/// A file to upload.
public struct FileSource: Sendable {
  /// The file's name, without a directory.
  public var name: String
  /// The size in bytes.
  public let size: Int
  /// A media type such as "image/png". Empty: the cluster guesses it from the name.
  public var contentType: String
  /// Its `width`, `height` and `seconds` are used where the cluster cannot read them from the content.
  public var media = Media()

  private let reader: @Sendable (Range<Int>) async throws -> Data

  /// Creates a source whose function returns exactly the requested bytes. They are always within the file.
  public init(
    name: String, size: Int, contentType: String = "", read: @escaping @Sendable (Range<Int>) async throws -> Data
  ) {
    self.name = name
    self.size = max(size, 0)
    self.contentType = contentType
    reader = read
  }

  /// Creates a source of bytes in memory.
  public init(_ data: Data, name: String, contentType: String = "") {
    self.init(name: name, size: data.count, contentType: contentType) {
      Data(data.dropFirst($0.lowerBound).prefix($0.count))
    }
  }

  /// Creates a source of a file on disk. It throws if the file cannot be opened.
  public init(contentsOf url: URL, contentType: String = "") throws {
    let size = try FileHandle(forReadingFrom: url).seekToEnd()
    self.init(name: url.lastPathComponent, size: Int(clamping: size), contentType: contentType) { range in
      try await onDiskQueue {
        let file = try FileHandle(forReadingFrom: url)
        defer { try? file.close() }
        guard try file.seekToEnd() == size else { throw QuorateError(.invalid, "\(url.lastPathComponent) has changed") }
        try file.seek(toOffset: UInt64(range.lowerBound))
        return try file.read(upToCount: range.count) ?? Data()
      }
    }
  }

  /// Reads `count` bytes, or up to the end.
  func read(from offset: Int, count: Int) async throws -> Data {
    let range = offset..<(offset + min(count, size - offset))
    let data = try await reader(range)
    guard data.count == range.count else {
      throw QuorateError(.invalid, "read \(data.count) bytes of \(name), want \(range.count)")
    }
    return data
  }
}

/// How much of a file is transferred.
public struct TransferProgress: Sendable, Equatable {
  /// The bytes so far.
  public let bytes: Int
  /// The size of the file.
  public let total: Int
}
