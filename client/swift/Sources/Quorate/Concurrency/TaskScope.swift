/// Ends the tasks of a client, a session or a view together. Ending them also releases what they hold.
@QuorateActor
final class TaskScope {
  private(set) var isActive = true
  private var cleanups: [Int: @QuorateActor () -> Void] = [:]
  private var lastID = 0

  /// Starts a task, unless the scope ends first. Its body reports its own failures, and throws only to stop.
  @discardableResult
  func launch(_ body: @escaping @QuorateActor () async throws -> Void) -> Task<Void, Never> {
    lastID += 1
    let id = lastID
    let task = Task {
      if isActive, !Task.isCancelled { try? await body() }
      cleanups[id] = nil
    }
    cleanups[id] = { task.cancel() }
    return task
  }

  /// Calls back when the scope ends, or at once if it has.
  func onCancel(_ cleanup: @escaping @QuorateActor () -> Void) {
    guard isActive else { return cleanup() }
    lastID += 1
    cleanups[lastID] = cleanup
  }

  /// Returns a scope that ends with this one at the latest.
  func makeChild() -> TaskScope {
    let child = TaskScope()
    onCancel { child.cancel() }
    child.onCancel { [weak self, id = lastID] in self?.cleanups[id] = nil }
    return child
  }

  /// Runs the cleanups, newest first.
  func cancel() {
    isActive = false
    let all = cleanups.sorted { $0.key > $1.key }
    cleanups = [:]
    for (_, cleanup) in all { cleanup() }
  }
}
