/// A state that changes on the actor, and that any thread may read or follow.
final class Observed<Value: Sendable>: Sendable {
  private struct Content {
    var value: Value
    var readers: [Int: AsyncStream<Value>.Continuation] = [:]
    var lastID = 0
    var isFinished = false
  }

  private let content: Locked<Content>

  init(_ value: Value) { content = Locked(Content(value: value)) }

  var value: Value { content.update { $0.value } }

  /// Returns the value and its successors. A slow reader skips to the newest. The stream keeps `owner` alive.
  func values(retaining owner: some Sendable) -> AsyncStream<Value> {
    let (stream, reader) = AsyncStream<Value>.makeStream(bufferingPolicy: .bufferingNewest(1))
    let id: Int? = content.update {
      reader.yield($0.value)
      guard !$0.isFinished else { return nil }
      $0.lastID += 1
      $0.readers[$0.lastID] = reader
      return $0.lastID
    }
    guard let id else {
      reader.finish()
      return stream
    }
    reader.onTermination = { _ in
      withExtendedLifetime(owner) { self.content.update { $0.readers[id] = nil } }
    }
    return stream
  }

  // Readers are resumed outside the lock: a cancelled reader takes it while the runtime holds its task's lock.

  /// Changes the value, unless it is finished.
  @QuorateActor func update(_ change: (inout Value) -> Void) {
    var next = value
    change(&next)
    let readers: [AsyncStream<Value>.Continuation] = content.update {
      guard !$0.isFinished else { return [] }
      $0.value = next
      return Array($0.readers.values)
    }
    for reader in readers { reader.yield(next) }
  }

  @QuorateActor func finish() {
    let readers = content.update {
      $0.isFinished = true
      return Array($0.readers.values)
    }
    for reader in readers { reader.finish() }
  }
}
