extension Conversation {
  /// Returns a draft with the content of another message, whose files the cluster copies. Send it once, within a day.
  @QuorateActor public func prepareForward(of message: Message) async throws -> SendMessage {
    let copy = try await prepare([ForwardSource(conversation: message.conversation, ids: [message.id])], merge: false)
    return SendMessage(body: copy.body, contentType: copy.contentType, custom: copy.custom, forwarded: true)
  }

  /// Like ``prepareForward(of:)``, for copies of up to 300 messages. Readers see the text before they open them.
  @QuorateActor public func prepareMerged(_ text: String, of sources: [ForwardSource]) async throws -> SendMessage {
    let merged = try await prepare(sources, merge: true).merged ?? MessageElement()
    return SendMessage(elements: [MessageElement(what: .text(text)), merged], forwarded: true)
  }

  /// Returns the copies in a merged message. Their files are read through this conversation too.
  @QuorateActor public func readMerged(_ fileID: String) async throws -> [Message] {
    var page = MessagePage(nextSeq: 1)
    var all: [Message] = []
    while page.nextSeq > 0 {
      page = try await call(GetMerged(fileID: fileID, fromSeq: page.nextSeq))
      all += page.messages
    }
    return all
  }

  @QuorateActor private func prepare(_ sources: [ForwardSource], merge: Bool) async throws -> PreparedForward {
    let request = PrepareForward(key: randomHex(16), sources: sources, merge: merge)
    while true {
      let prepared = try await call(request)
      if !prepared.pending { return prepared }
    }
  }
}
