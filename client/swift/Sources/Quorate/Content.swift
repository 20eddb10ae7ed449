import Foundation

extension Message {
  /// The content type of the transient message that says "I am typing". Its body means nothing.
  public static let typingType = "application/x-quorate-typing"

  /// The text, also if a LeanMessage SDK has sent it, or nil if there is none. Several texts become lines.
  public var text: String? { recalled ? nil : textOf(elements, contentType, body) }
}

extension SendMessage {
  /// The text of an unsent message, or nil if it has none.
  public var text: String? { textOf(elements, contentType, body) }

  /// Adds a text. It is an element if there are others, or if as a body it could be read as elements.
  func adding(_ text: String, asElement: Bool = false) throws -> SendMessage {
    guard !text.isEmpty else { return self }
    guard body.isEmpty else { throw QuorateError(.invalid, "a message has a text or a body, not both") }
    var draft = self
    if asElement || !elements.isEmpty || text.utf8.first == UInt8(ascii: "{") {
      draft.elements.append(MessageElement(what: .text(text)))
    } else {
      draft.body = Data(text.utf8)
    }
    return draft
  }
}

private func textOf(_ elements: [MessageElement], _ contentType: String, _ body: Data) -> String? {
  guard elements.isEmpty else {
    let texts = elements.compactMap(\.text)
    return texts.isEmpty ? nil : texts.joined(separator: "\n")
  }
  let isText = contentType.isEmpty || contentType.lowercased().hasPrefix("text/plain")
  return isText ? String(decoding: body, as: UTF8.self) : nil
}
