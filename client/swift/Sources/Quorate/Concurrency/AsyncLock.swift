/// Keeps other tasks out across suspensions, which an actor does not. Tasks take turns in the order of their calls.
@QuorateActor
final class AsyncLock {
  private var turns: [Signal] = []

  /// Throws without running the body if the task is cancelled while it waits.
  func withLock<Output: Sendable>(_ body: @QuorateActor () async throws -> Output) async throws -> Output {
    let turn = Signal()
    turns.append(turn)
    defer {
      turns.removeAll { $0 === turn }
      turns.first?.notify()
    }
    try await turn.wait { turns.first === turn }
    return try await body()
  }
}
