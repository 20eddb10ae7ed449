/// Encodes protobuf. Equal messages have equal bytes.
public struct WireWriter {
  var bytes: [UInt8] = []

  /// Writes a field without presence, unless it has the default value.
  public mutating func write<Value: WireValue>(_ number: Int, _ value: Value) {
    if !value.isWireDefault { writePresent(number, value) }
  }

  /// Writes a field with presence, unless it is absent.
  public mutating func writeOptional<Value: WireValue>(_ number: Int, _ value: Value?) {
    if let value { writePresent(number, value) }
  }

  /// Writes a field, whatever its value.
  public mutating func writePresent<Value: WireValue>(_ number: Int, _ value: Value) {
    writeTag(number, Value.wireType)
    value.write(to: &self)
  }

  /// Writes a list. Numbers are packed.
  public mutating func writeList<Value: WireValue>(_ number: Int, _ values: [Value]) {
    if Value.wireType == .lengthDelimited {
      for value in values { writePresent(number, value) }
    } else if !values.isEmpty {
      writeTag(number, .lengthDelimited)
      writeNested { writer in
        for value in values { value.write(to: &writer) }
      }
    }
  }

  /// Writes a map, in the order of its keys' bytes.
  public mutating func writeMap<Value: WireValue>(_ number: Int, _ entries: [String: Value]) {
    for (key, value) in entries.sorted(by: { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }) {
      writeTag(number, .lengthDelimited)
      writeNested {
        $0.writePresent(1, key)
        $0.writePresent(2, value)
      }
    }
  }

  mutating func writeVarint(_ value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }

  /// Puts the length before what `body` writes.
  mutating func writeNested(_ body: (inout WireWriter) -> Void) {
    let start = bytes.count
    body(&self)
    var length = WireWriter()
    length.writeVarint(UInt64(bytes.count - start))
    bytes.insert(contentsOf: length.bytes, at: start)
  }

  private mutating func writeTag(_ number: Int, _ type: WireType) { writeVarint(UInt64(number) << 3 | type.rawValue) }
}
