/// Decodes protobuf. It checks each length against the input before it allocates, and bounds the nesting.
public struct WireReader {
  private static let maxDepth = 32

  private let bytes: [UInt8]
  private var index = 0
  private var end: Int
  private var depth = 0
  /// That of the field whose value comes next.
  private var wireType = WireType.varint

  init(_ bytes: [UInt8]) {
    self.bytes = bytes
    end = bytes.count
  }

  /// Reads a field without presence. Like all methods, it skips a value of another wire type.
  public mutating func read<Value: WireValue>(_ field: inout Value) throws {
    if wireType == Value.wireType { try field.merge(from: &self) } else { try skip() }
  }

  /// Reads a field with presence.
  public mutating func readOptional<Value: WireValue>(_ field: inout Value?) throws {
    guard wireType == Value.wireType else { return try skip() }
    var value = field ?? Value()
    try value.merge(from: &self)
    field = value
  }

  /// Reads a member of a oneof.
  public mutating func value<Value: WireValue>(_ type: Value.Type) throws -> Value? {
    var value: Value?
    try readOptional(&value)
    return value
  }

  /// Reads one element of a list, or a packed run of them.
  public mutating func readList<Value: WireValue>(_ field: inout [Value]) throws {
    guard wireType == .lengthDelimited, Value.wireType != .lengthDelimited else {
      if let value = try value(Value.self) { field.append(value) }
      return
    }
    var packed = try nested()
    packed.wireType = Value.wireType
    while packed.index < packed.end { try packed.readList(&field) }
  }

  /// Reads one entry of a map.
  public mutating func readMap<Value: WireValue>(_ field: inout [String: Value]) throws {
    guard wireType == .lengthDelimited else { return try skip() }
    var entry = try nested()
    var (key, value) = ("", Value())
    while let number = try entry.nextField() {
      switch number {
      case 1: try entry.read(&key)
      case 2: try entry.read(&value)
      default: try entry.skip()
      }
    }
    field[key] = value
  }

  /// Skips the value of an unknown field.
  public mutating func skip() throws {
    switch wireType {
    case .varint: _ = try varint()
    case .fixed64: _ = try take(8)
    case .lengthDelimited: _ = try delimited()
    case .fixed32: _ = try take(4)
    }
  }

  mutating func readFields(into message: inout some WireMessage) throws {
    while let number = try nextField() { try message.decodeField(number, from: &self) }
  }

  /// Returns a reader of the next length-delimited value.
  mutating func nested() throws -> WireReader {
    guard depth < Self.maxDepth else { throw WireDecodingError(description: "messages are nested too deeply") }
    let content = try delimited()
    var reader = self
    (reader.index, reader.end, reader.depth) = (content.startIndex, content.endIndex, depth + 1)
    return reader
  }

  mutating func varint() throws -> UInt64 {
    var value: UInt64 = 0
    var shift: UInt64 = 0
    while index < end {
      let byte = bytes[index]
      index += 1
      if shift == 63, byte > 1 { break }
      value |= UInt64(byte & 0x7f) << shift
      if byte < 0x80 { return value }
      shift += 7
    }
    throw WireDecodingError(description: "a number is truncated or too long")
  }

  mutating func delimited() throws -> ArraySlice<UInt8> { try take(Int(clamping: try varint())) }

  mutating func take(_ count: Int) throws -> ArraySlice<UInt8> {
    guard count <= end - index else { throw WireDecodingError(description: "a value is longer than its message") }
    index += count
    return bytes[(index - count)..<index]
  }

  private mutating func nextField() throws -> Int? {
    guard index < end else { return nil }
    let tag = try varint()
    guard let type = WireType(rawValue: tag & 7), tag >> 3 > 0, tag <= UInt32.max else {
      throw WireDecodingError(description: "\(tag) is not the tag of a field")
    }
    wireType = type
    return Int(tag >> 3)
  }
}
