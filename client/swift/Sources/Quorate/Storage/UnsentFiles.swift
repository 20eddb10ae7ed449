import Foundation

/// The content of the outbox's files.
///
/// It is copied into the store, since a picker's files are temporary and an app's paths change with each update. The
/// chunks are written before their message and deleted after it, and those that a crash leaves are swept.
@QuorateActor
final class UnsentFiles {
  /// Part of the stored format.
  private nonisolated static let chunkBytes = 1 << 20
  private nonisolated static let prefix = "file-"

  private let records: Records
  /// By the key of their message, for a client without a store.
  private var unstored: [String: [FileSource]] = [:]

  init(records: Records) { self.records = records }

  func save(_ files: [FileSource], of key: String) async throws {
    guard records.hasStore else {
      unstored[key] = files
      return
    }
    for (index, file) in files.enumerated() {
      for offset in stride(from: 0, to: file.size, by: Self.chunkBytes) {
        let chunk = try await file.read(from: offset, count: Self.chunkBytes)
        try await records.write(chunk, forKey: Self.chunkKey(key, index, offset))
      }
    }
  }

  func sources(of item: Unsent) -> [FileSource] {
    if let files = unstored[item.key] { return files }
    return item.files.enumerated().map { index, media in
      var source = FileSource(name: media.name, size: Int(clamping: media.size), contentType: media.format) {
        [records] range in
        let skipped = range.lowerBound % Self.chunkBytes
        var joined = Data()
        for offset in stride(from: range.lowerBound - skipped, to: range.upperBound, by: Self.chunkBytes) {
          guard let chunk = try await records.read(Self.chunkKey(item.key, index, offset)) else {
            throw QuorateError(.notFound, "the store lacks a part of \(media.name): attach it again")
          }
          joined.append(chunk)
        }
        return Data(joined.dropFirst(skipped).prefix(range.count))
      }
      source.media = media
      return source
    }
  }

  func delete(of item: Unsent) async throws {
    unstored[item.key] = nil
    // A damaged record does not say which files it has.
    guard !item.files.isEmpty || item.conversation.isEmpty else { return }
    for key in try await records.keys() where Self.messageKey(ofChunk: key) == item.key {
      try await records.remove(key)
    }
  }

  /// Deletes the chunks among `keys` that belong to none of the messages.
  func sweep(_ keys: [String], keeping messages: Set<String>) async throws {
    for key in keys {
      if let message = Self.messageKey(ofChunk: key), !messages.contains(message) {
        try await records.remove(key)
      }
    }
  }

  private nonisolated static func chunkKey(_ message: String, _ index: Int, _ offset: Int) -> String {
    "\(prefix)\(index)-\(offset)-\(message)"
  }

  private static func messageKey(ofChunk key: String) -> String? {
    key.hasPrefix(prefix) ? key.split(separator: "-", maxSplits: 3).last.map(String.init) : nil
  }
}

extension FileSource {
  /// What an unsent message records of it.
  var summary: Media {
    Media(
      name: name, format: contentType, size: UInt64(size), width: media.width, height: media.height,
      seconds: media.seconds)
  }
}
