import Foundation

/// How a value is laid out in protobuf.
public enum WireType: UInt64, Sendable {
  case varint = 0
  case fixed64 = 1
  case lengthDelimited = 2
  case fixed32 = 5
}

/// What a field of a ``WireMessage`` can hold. Only generated code needs its members.
public protocol WireValue: Sendable {
  /// Creates the default value.
  init()

  /// How the value is laid out.
  static var wireType: WireType { get }

  /// Whether a field without presence leaves this value out.
  var isWireDefault: Bool { get }

  /// Reads the value that follows a tag.
  mutating func merge(from reader: inout WireReader) throws

  /// Writes the value without a tag.
  func write(to writer: inout WireWriter)
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension WireValue where Self: FixedWidthInteger {
  public static var wireType: WireType { .varint }
  public var isWireDefault: Bool { self == 0 }
  public mutating func merge(from reader: inout WireReader) throws {
    self = Self(truncatingIfNeeded: try reader.varint())
  }
  public func write(to writer: inout WireWriter) { writer.writeVarint(UInt64(truncatingIfNeeded: self)) }
}

extension UInt32: WireValue {}
extension UInt64: WireValue {}
extension Int64: WireValue {}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Bool: WireValue {
  public static var wireType: WireType { .varint }
  public var isWireDefault: Bool { !self }
  public mutating func merge(from reader: inout WireReader) throws { self = try reader.varint() != 0 }
  public func write(to writer: inout WireWriter) { writer.writeVarint(self ? 1 : 0) }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Double: WireValue {
  public static var wireType: WireType { .fixed64 }
  public var isWireDefault: Bool { bitPattern == 0 }
  public mutating func merge(from reader: inout WireReader) throws {
    self = Double(bitPattern: try reader.take(8).reversed().reduce(0) { $0 << 8 | UInt64($1) })
  }
  public func write(to writer: inout WireWriter) {
    for index in 0..<8 { writer.bytes.append(UInt8(truncatingIfNeeded: bitPattern >> (8 * index))) }
  }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension String: WireValue {
  public static var wireType: WireType { .lengthDelimited }
  public var isWireDefault: Bool { isEmpty }
  public mutating func merge(from reader: inout WireReader) throws {
    self = String(decoding: try reader.delimited(), as: UTF8.self)
  }
  public func write(to writer: inout WireWriter) { writer.writeNested { $0.bytes.append(contentsOf: utf8) } }
}

// swift-format-ignore: AllPublicDeclarationsHaveDocumentation
extension Data: WireValue {
  public static var wireType: WireType { .lengthDelimited }
  public var isWireDefault: Bool { isEmpty }
  public mutating func merge(from reader: inout WireReader) throws { self = Data(try reader.delimited()) }
  public func write(to writer: inout WireWriter) { writer.writeNested { $0.bytes.append(contentsOf: self) } }
}
