/// The state behind ``Calls``.
@QuorateActor
final class CallsModel {
  /// How many calls are kept after they have stopped ringing.
  private static let maxFinished = 100
  /// How long after its deadline the cluster may take to end a call. An answer may be on its way until then.
  private static let graceMillis: Int64 = 1000
  /// Timers stand still while a device sleeps, so deadlines are checked this often.
  private static let checkMillis: Int64 = 1000

  private let context: Context
  private let scope: TaskScope
  private let shown: Observed<Calls.State>
  /// In the order of their last change.
  private var calls: [Call] = []
  /// When each ring is over, by the monotonic clock. It has exactly the calls that ring.
  private var ends: [String: Int64] = [:]
  private var timer: Task<Void, Never>?
  private var failures = 0

  init(context: Context, scope: TaskScope, shown: Observed<Calls.State>) {
    self.context = context
    self.scope = scope
    self.shown = shown
    // No ring outlives the client, since nobody could answer it.
    scope.onCancel { if context.link.ended != nil { self.endOverdue() } }
    scope.launch { [self] in
      while true {
        await context.events.reporting("follow calls") { try await follow() }
        failures += 1
        try await sleep(millis: backoff(failures))
      }
    }
  }

  /// Subscribes before it lists, so that no call falls between the two.
  private func follow() async throws {
    let log = try await context.subscriptions.open("", after: nil)
    defer { log.close() }
    do {
      try await refreshRinging()
      for call in try await context.link.call(ListCalls()).calls { set(call.id, to: call) }
      failures = 0
      while true {
        let entry = try await log.next()
        if let change = entry.callChanged { try await refresh(change.callID, in: change.conversation) }
        if entry.left != nil { try await refreshRinging() }
      }
    } catch let error as QuorateError where error.code == .startOver {
      return
    }
  }

  private func refreshRinging() async throws {
    for call in shown.value.ringing { try await refresh(call.id, in: call.conversation) }
  }

  private func refresh(_ id: String, in conversation: String) async throws {
    do {
      set(id, to: try await context.link.call(GetCall(conversation: conversation, callID: id)))
    } catch let error as QuorateError where error.isAccessLost {
      set(id, to: nil)
    }
  }

  private func set(_ id: String, to call: Call?) {
    let end = ends.removeValue(forKey: id)
    calls.removeAll { $0.id == id }
    if var call {
      if call.rings(for: context.user) {
        let end = end ?? ringEnd(of: call)
        if isOver(end) { call.timeOut() } else { ends[id] = end }
      }
      calls.append(call)
    }
    if calls.count - ends.count > Self.maxFinished, let oldest = calls.firstIndex(where: { ends[$0.id] == nil }) {
      calls.remove(at: oldest)
    }
    let ringing = calls.filter { ends[$0.id] != nil }.sorted { $0.startedMillis < $1.startedMillis }
    shown.update { ($0.all, $0.ringing) = (calls, ringing) }
    schedule()
  }

  private func ringEnd(of call: Call) -> Int64 {
    monotonicMillis() &+ call.deadlineMillis &+ Self.graceMillis &- max(context.serverMillis, call.startedMillis)
  }

  private func isOver(_ end: Int64) -> Bool { context.link.ended != nil || monotonicMillis() >= end }

  private func schedule() {
    timer?.cancel()
    guard let next = ends.values.min() else { return }
    timer = scope.launch {
      try await sleep(millis: min(next &- monotonicMillis(), Self.checkMillis))
      self.endOverdue()
    }
  }

  private func endOverdue() {
    for call in calls where ends[call.id].map({ isOver($0) }) == true { set(call.id, to: call) }
    schedule()
  }
}

extension Call {
  fileprivate mutating func timeOut() {
    for index in invitees.indices where invitees[index].state == .ringing { invitees[index].state = .timedOut }
  }
}
