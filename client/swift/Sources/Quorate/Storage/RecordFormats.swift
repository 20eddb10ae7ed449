import Foundation

// The records of the store, in protobuf. Apps keep them across upgrades, so fields are never renumbered.

/// What every record is wrapped in. The store still has an owner if any one record is lost.
struct Envelope: WireMessage {
  /// The app and the user. Empty: they were not known yet.
  var owner = ""
  var content = Data()

  mutating func decodeField(_ number: Int, from reader: inout WireReader) throws {
    switch number {
    case 1: try reader.read(&owner)
    case 2: try reader.read(&content)
    default: try reader.skip()
    }
  }

  func encodeFields(to writer: inout WireWriter) {
    writer.write(1, owner)
    writer.write(2, content)
  }
}

/// The newest messages of a conversation, oldest first. They reflect its log up to the offset.
struct TimelineRecord: WireMessage {
  var conversation = ""
  var messages: [Message] = []
  var more = false
  var offset: UInt64 = 0

  mutating func decodeField(_ number: Int, from reader: inout WireReader) throws {
    switch number {
    case 1: try reader.read(&conversation)
    case 2: try reader.readList(&messages)
    case 3: try reader.read(&more)
    case 4: try reader.read(&offset)
    default: try reader.skip()
    }
  }

  func encodeFields(to writer: inout WireWriter) {
    writer.write(1, conversation)
    writer.writeList(2, messages)
    writer.write(3, more)
    writer.write(4, offset)
  }
}

/// A message that the cluster has not acknowledged.
struct UnsentRecord: WireMessage {
  /// With its conversation and client id.
  var draft = SendMessage()
  /// When it was queued.
  var millis: Int64 = 0
  var failure: WireError?
  /// Their `format` is the content type. The content has records of its own.
  var files: [Media] = []

  mutating func decodeField(_ number: Int, from reader: inout WireReader) throws {
    switch number {
    case 1: try reader.read(&draft)
    case 2: try reader.read(&millis)
    case 3: try reader.readOptional(&failure)
    case 4: try reader.readList(&files)
    default: try reader.skip()
    }
  }

  func encodeFields(to writer: inout WireWriter) {
    writer.write(1, draft)
    writer.write(2, millis)
    writer.writeOptional(3, failure)
    writer.writeList(4, files)
  }
}
