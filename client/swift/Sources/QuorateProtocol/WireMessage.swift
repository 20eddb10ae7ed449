import Foundation

/// A protobuf message. Decoding skips the fields that this version does not know.
public protocol WireMessage: WireValue, Equatable {
  /// Reads or skips the value of one field.
  mutating func decodeField(_ number: Int, from reader: inout WireReader) throws

  /// Writes all fields that are present.
  func encodeFields(to writer: inout WireWriter)
}

extension WireMessage {
  /// Decodes a message, or throws ``WireDecodingError``.
  public init(decoding data: Data) throws {
    self.init()
    var reader = WireReader(Array(data))
    try reader.readFields(into: &self)
  }

  /// Returns the protobuf encoding.
  public func encoded() -> Data {
    var writer = WireWriter()
    encodeFields(to: &writer)
    return Data(writer.bytes)
  }

  /// Returns the protobuf encoding after its length, as a connection carries it.
  public func framed() -> Data {
    var writer = WireWriter()
    write(to: &writer)
    return Data(writer.bytes)
  }

  /// Messages have a length.
  public static var wireType: WireType { .lengthDelimited }

  /// A message that is present is always written.
  public var isWireDefault: Bool { false }

  /// Reads a nested message on top of this one.
  public mutating func merge(from reader: inout WireReader) throws {
    var nested = try reader.nested()
    try nested.readFields(into: &self)
  }

  /// Writes the length and the fields.
  public func write(to writer: inout WireWriter) {
    writer.writeNested { encodeFields(to: &$0) }
  }
}

/// A protobuf enum. It keeps numbers that this version does not know, so a `switch` needs a `default`.
public protocol WireEnum: WireValue, Hashable {
  /// The number in the schema.
  var rawValue: Int32 { get }

  /// Creates the value with any number.
  init(rawValue: Int32)
}

extension WireEnum {
  /// Creates the value with the number 0.
  public init() { self.init(rawValue: 0) }

  /// Enums are numbers.
  public static var wireType: WireType { .varint }

  /// Whether the number is 0.
  public var isWireDefault: Bool { rawValue == 0 }

  /// Reads the number.
  public mutating func merge(from reader: inout WireReader) throws {
    self = Self(rawValue: Int32(truncatingIfNeeded: try reader.varint()))
  }

  /// Writes the number.
  public func write(to writer: inout WireWriter) { Int64(rawValue).write(to: &writer) }
}

/// Says why bytes are not a protobuf message.
public struct WireDecodingError: Error, CustomStringConvertible {
  /// What is wrong with the bytes.
  public let description: String
}
