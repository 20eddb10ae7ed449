import Foundation

/// Keeps the text of a timeline's streaming messages current.
@QuorateActor
final class StreamReader {
  /// How often silent streams are read. No gap reveals that the newest piece was lost.
  private static let checkMillis: Int64 = 2000
  /// How many pieces wait for their message, or for a gap before them to be read.
  private static let maxWaiting = 256

  /// Is called when ``extend(_:)`` has work.
  var onChange: @QuorateActor () -> Void = {}

  private let link: Link
  private let scope: TaskScope
  private let conversation: String
  private var waiting: [Piece] = []
  /// The longest known text of each streaming message.
  private var bodies: [String: Data] = [:]
  private var heard: Set<String> = []
  private var reading: Set<String> = []
  private var isChecking = false

  init(link: Link, scope: TaskScope, conversation: String) {
    self.link = link
    self.scope = scope
    self.conversation = conversation
  }

  func take(_ piece: Piece) {
    if waiting.count == Self.maxWaiting { waiting.removeFirst() }
    waiting.append(piece)
    guard bodies[piece.id] != nil else { return }
    heard.insert(piece.id)
    onChange()
  }

  /// Adds the text that has arrived for messages.
  func extend(_ messages: inout [Message]) {
    var grown: [String: Data] = [:]
    for index in messages.indices where messages[index].streaming {
      messages[index].body = grow(messages[index])
      grown[messages[index].id] = messages[index].body
    }
    bodies = grown
    guard !bodies.isEmpty, !isChecking else { return }
    isChecking = true
    scope.launch { try await self.checkSilent() }
  }

  private func grow(_ message: Message) -> Data {
    var body = message.body
    if let known = bodies[message.id], known.count > body.count { body = known }
    for piece in waiting.filter({ $0.id == message.id }).sorted(by: { $0.at < $1.at }) {
      let overlap = body.count - Int(piece.at)
      if overlap < 0 { read(message.id) } else { body.append(contentsOf: piece.text.utf8.dropFirst(overlap)) }
    }
    waiting.removeAll { $0.id == message.id && $0.at <= body.count }
    return body
  }

  /// Reads a message's text. If it has ended or is gone, the log will say so. After a failure, the check reads again.
  private func read(_ id: String) {
    guard reading.insert(id).inserted else { return }
    scope.launch { [self] in
      let message = try? await link.call(GetMessages(conversation: conversation, ids: [id])).messages.first
      if let message, message.streaming { take(Piece(id: id, text: String(decoding: message.body, as: UTF8.self))) }
      heard.remove(id)
      reading.remove(id)
    }
  }

  private func checkSilent() async throws {
    defer { isChecking = false }
    while !bodies.isEmpty {
      heard = []
      try await sleep(millis: Self.checkMillis)
      for id in bodies.keys where !heard.contains(id) { read(id) }
    }
  }
}
