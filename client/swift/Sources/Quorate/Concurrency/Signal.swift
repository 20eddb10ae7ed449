/// A condition variable for tasks.
@QuorateActor
final class Signal {
  private var waiters: [CheckedContinuation<Void, Never>] = []

  /// Makes all waiters check their conditions again.
  func notify() {
    let all = waiters
    waiters = []
    for waiter in all { waiter.resume() }
  }

  /// Returns when a condition holds, or throws when the task is cancelled before that.
  func wait(until condition: @QuorateActor () -> Bool) async throws {
    while !condition() {
      try Task.checkCancellation()
      await withTaskCancellationHandler {
        await suspend(unless: condition)
      } onCancel: {
        Task { @QuorateActor in self.notify() }
      }
    }
  }

  /// Returns false if the condition does not hold after some time.
  @discardableResult
  func wait(millis: Int64, until condition: @QuorateActor () -> Bool) async throws -> Bool {
    var isLate = false
    let timer = Task {
      try await sleep(millis: millis)
      isLate = true
      notify()
    }
    defer { timer.cancel() }
    try await wait { isLate || condition() }
    return condition()
  }

  /// Waits for a value.
  func value<Value: Sendable>(of read: @QuorateActor () -> Value?) async throws -> Value {
    while true {
      if let value = read() { return value }
      try await wait { read() != nil }
    }
  }

  private func suspend(unless condition: @QuorateActor () -> Bool) async {
    await withCheckedContinuation { waiter in
      if condition() || Task.isCancelled { waiter.resume() } else { waiters.append(waiter) }
    }
  }
}
