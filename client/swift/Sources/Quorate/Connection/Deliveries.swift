/// Gathers delivery receipts, and sends them together.
///
/// A refused one is not retried: the next message, or the next reset of the chat list, makes up for it.
@QuorateActor
final class Deliveries {
  /// How many conversations one request can name.
  private static let maxReceipts = 100

  /// Of the latest session. It names the user, and says how long to gather.
  var welcome = Welcome()

  private let link: Link
  private let scope: TaskScope
  private var pending: [String: UInt64] = [:]
  /// The conversations that keep no receipts.
  private var unkept: Set<String> = []
  private var isWaiting = false

  init(link: Link, scope: TaskScope) {
    self.link = link
    self.scope = scope
  }

  func note(_ events: Events) {
    for batch in events.logs { note(batch: batch) }
    for message in events.messages?.messages ?? [] { note(message, in: message.conversation) }
    for chat in events.chats?.chats ?? [] { note(chat: chat) }
  }

  func note(_ response: Response, to op: Request.Op) {
    if let batch = response.log { note(batch: batch) }
    for chat in response.chats?.chats ?? [] { note(chat: chat) }
    guard case .history(let request) = op else { return }
    for message in response.messages?.messages ?? [] { note(message, in: request.conversation) }
  }

  private func note(batch: LogBatch) {
    for entry in batch.entries {
      if let message = entry.message { note(message, in: batch.log?.conversation ?? "") }
    }
  }

  /// What was read was delivered, and needs no receipt.
  private func note(chat: Chat) {
    if let last = chat.last, last.seq > chat.readSeq {
      note(last, in: chat.conversation)
    } else if pending[chat.conversation, default: 0] <= chat.readSeq {
      pending[chat.conversation] = nil
    }
  }

  private func note(_ message: Message, in id: String) {
    guard welcome.receiptDelayMillis > 0, !id.isEmpty, !unkept.contains(id) else { return }
    guard message.from != welcome.user, message.seq > pending[id, default: 0] else { return }
    pending[id] = message.seq
    guard !isWaiting else { return }
    isWaiting = true
    scope.launch { try await self.send() }
  }

  private func send() async throws {
    try await sleep(millis: Int64(welcome.receiptDelayMillis))
    let all = pending
    pending = [:]
    isWaiting = false
    for ids in all.keys.sorted().chunks(of: Self.maxReceipts) {
      var request = MarkDelivered()
      for id in ids { request.seqs[id] = all[id] }
      let done = try? await link.call(request, PendingCall.Rules(givesUp: { _ in true }))
      for skipped in done?.skipped ?? [] { unkept.insert(skipped.subject) }
    }
  }
}
