extension Message {
  /// When it disappears, or `.max`.
  var due: Int64 { disappearsMillis > 0 ? disappearsMillis : .max }
}

extension [Message] {
  var nextDue: Int64 { indices.reduce(.max) { Swift.min($0, self[$1].due) } }

  /// Drops the messages whose time is over, and the quotes of them.
  mutating func removeDue(at millis: Int64) {
    guard nextDue <= millis else { return }
    let gone = Set(filter { $0.due <= millis }.map(\.seq))
    removeAll { gone.contains($0.seq) }
    removeQuotes(of: gone)
  }
}

extension [Chat] {
  var nextDue: Int64 { indices.reduce(.max) { Swift.min($0, self[$1].last?.due ?? .max) } }

  /// Drops the previews whose time is over, and returns whether there were any.
  @discardableResult
  mutating func removeDuePreviews(at millis: Int64) -> Bool {
    guard nextDue <= millis else { return false }
    for index in indices where self[index].last?.due ?? .max <= millis { self[index].last = nil }
    return true
  }
}

/// Calls back when the cluster's clock reaches a time, with or without a connection.
@QuorateActor
final class DueTimer {
  /// Timers stand still while a phone sleeps, so the clock is read at least this often.
  private static let maxDelayMillis: Int64 = 1000

  var onDue: @QuorateActor () -> Void = {}

  private let context: Context
  private let scope: TaskScope
  private var task: Task<Void, Never>?

  init(context: Context, scope: TaskScope) {
    self.context = context
    self.scope = scope
  }

  /// Replaces the time. `.max` is never.
  func set(_ millis: Int64) {
    task?.cancel()
    guard millis < .max else { return }
    task = scope.launch { [self] in
      while context.serverMillis < millis {
        try await sleep(millis: min(millis &- context.serverMillis, Self.maxDelayMillis))
      }
      onDue()
    }
  }
}
