/// Tracks how many members have read the user's own messages in a timeline.
@QuorateActor
final class ReceiptCounts {
  private static let idsAtOnce = 100

  var onChange: @QuorateActor () -> Void = {}
  /// By message id.
  private(set) var counts: [String: Receipt] = [:]

  private let context: Context
  private let scope: TaskScope
  private let conversation: String
  /// Messages whose count may have fallen, as after an erasure. Other counts only grow.
  private var outdated: Set<String> = []
  private var due: Set<String> = []
  private var isReading = false

  init(context: Context, scope: TaskScope, conversation: String) {
    self.context = context
    self.scope = scope
    self.conversation = conversation
  }

  func take(_ receipts: [Receipt]) {
    for receipt in receipts where outdated.remove(receipt.id) != nil || receipt.read >= counts[receipt.id]?.read ?? 0 {
      counts[receipt.id] = receipt
    }
    onChange()
  }

  /// Reads the counts of messages whose events may have been missed.
  func refresh(_ messages: [Message]) {
    due.formUnion(messages.filter { $0.asksReceipts && !$0.recalled && $0.from == context.user }.map(\.id))
    guard !due.isEmpty, !isReading else { return }
    isReading = true
    scope.launch { [self] in
      while !due.isEmpty {
        let request = GetReceipts(conversation: conversation, ids: Array(due.prefix(Self.idsAtOnce)))
        due.subtract(request.ids)
        await context.events.reporting("read receipts") { take(try await context.link.call(request).receipts) }
      }
      isReading = false
    }
  }

  /// Lets the next count of each message replace the current one, even if it is lower.
  func invalidate() { outdated = Set(counts.keys) }

  func drop(before seq: UInt64) { counts = counts.filter { $0.value.seq >= seq } }
}
