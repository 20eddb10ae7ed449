/// Runs jobs one at a time, in order. A job runs to its end even if its caller is cancelled.
@QuorateActor
final class SerialQueue {
  private var last: Task<Void, Never>?

  @discardableResult
  func add<Output: Sendable>(_ job: @escaping @QuorateActor () async throws -> Output) -> Task<Output, any Error> {
    let task = Task { [last] in
      await last?.value
      return try await job()
    }
    last = Task { _ = await task.result }
    return task
  }

  /// Waits until there are no jobs.
  func drain() async {
    while let job = last {
      await job.value
      if last == job { return }
    }
  }
}
