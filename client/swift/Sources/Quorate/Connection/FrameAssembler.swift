import Foundation

/// Cuts received bytes into frames. On Linux, a WebSocket's message arrives in pieces.
struct FrameAssembler {
  /// Nodes send at most 1 MiB. This bounds what a broken one can make the client buffer.
  static let maxFrameBytes = 16 << 20

  private var bytes: [UInt8] = []
  private var start = 0

  mutating func append(_ data: Data) {
    bytes.removeFirst(start)
    start = 0
    bytes.append(contentsOf: data)
  }

  /// Returns nil until a frame is complete.
  mutating func next() throws -> ServerFrame? {
    var length = 0
    for (index, byte) in bytes[start...].enumerated() {
      length |= Int(byte & 0x7f) << (7 * index)
      guard index < 4, length <= Self.maxFrameBytes else { throw QuorateError(.unavailable, "a frame is too large") }
      guard byte < 0x80 else { continue }
      let first = start + index + 1
      guard length <= bytes.count - first else { return nil }
      start = first + length
      return try ServerFrame(decoding: Data(bytes[first..<start]))
    }
    return nil
  }
}
