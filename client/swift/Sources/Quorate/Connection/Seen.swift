/// The highest offset that the client has seen of each log. Reads ask for at least that, so they never go back.
struct Seen {
  /// How many logs are remembered. The next read of a forgotten one is strong.
  private static let maxLogs = 16_384

  private var offsets: [String: UInt64] = [:]

  /// Returns 0 for an unknown log, which asks for a strong read.
  subscript(log: String) -> UInt64 { offsets[log] ?? 0 }

  mutating func note(_ offset: UInt64, of log: String) {
    guard offset > self[log] else { return }
    if offsets[log] == nil, offsets.count >= Self.maxLogs, let other = offsets.keys.randomElement() {
      offsets[other] = nil
    }
    offsets[log] = offset
  }

  mutating func note(_ batch: LogBatch) { note(max(batch.upto, batch.last), of: batch.log?.conversation ?? "") }

  mutating func note(_ chats: [Chat]) {
    for chat in chats { note(chat.lastOffset, of: chat.conversation) }
  }

  /// Notes the response to a request about a conversation. `log` is that of a command.
  mutating func note(_ response: Response, conversation: String, log: String?) {
    switch response.result {
    case .conversation(let info): note(info.lastOffset, of: info.id)
    case .messages(let page): note(page.lastOffset, of: conversation)
    case .log(let batch): note(batch)
    case .chats(let page): note(page.chats)
    case .unreads(let list):
      for unread in list.unreads { note(unread.lastOffset, of: unread.conversation) }
    default:
      if let log, let offset = response.done?.offset ?? response.sent?.offset ?? response.appended?.offset {
        note(offset, of: log)
      }
    }
  }
}
