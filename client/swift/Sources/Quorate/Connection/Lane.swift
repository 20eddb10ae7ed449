/// One request from its start to its response, over as many sessions as that takes.
@QuorateActor
final class PendingCall {
  /// What only the client's own requests need.
  struct Rules {
    /// The call is about the current session: it goes first in its lane, and fails with the session.
    var isBound = false
    /// The outbox limits the number of its actions. One waits for the responses to the earlier calls of its lane. It
    /// may run twice, so it never becomes too old.
    var isAction = false
    /// After this time of the monotonic clock, the call fails with `too_old` instead of being written.
    var notAfterMillis = Int64.max
    /// Selects temporary refusals that fail the call, without a retry.
    var givesUp: @QuorateActor (QuorateError) -> Bool = { _ in false }

    static var bound: Rules { Rules(isBound: true) }
  }

  var op: Request.Op
  let rules: Rules
  let lane: Lane
  /// The conversation that it is about, or "".
  let conversation: String
  let log: String?
  /// With the client's instance id, this is the idempotency key. 0: it has none.
  let number: UInt64
  let settled = Signal()

  var outcome: Result<Response, any Error>?
  var isInFlight = false
  /// It keeps its place in the lane, but is not written until the link releases it.
  var isHeld = false
  /// When the turn of an action has come, this returns what is written in its place. The lane waits for it.
  var prepare: (@QuorateActor @Sendable () async throws -> Request.Op)?
  /// It was written alone, while its lane held the others back.
  var isProbe = false
  /// A session that carried it was lost.
  var isUnheard = false
  /// An earlier copy may have run.
  var isRepeated = false
  var firstWritten: Int64?

  init(op: Request.Op, order: RequestOrder, conversation: String, rules: Rules, lane: Lane) {
    self.op = op
    self.conversation = conversation
    self.rules = rules
    self.lane = lane
    log = order.log
    if log != nil { lane.lastNumber += 1 }
    number = log == nil ? 0 : lane.lastNumber
  }
}

extension RequestOrder {
  /// The log that counts such requests: a conversation's, or "" for the user's. Nil: they have no number.
  var log: String? {
    switch self {
    case .conversation(let id): id
    case .user: ""
    case .free, .queue: nil
    }
  }
}

extension Request.Op {
  /// A transient message must not be sent twice.
  var isTransient: Bool {
    if case .sendMessage(let message) = self { message.transient } else { false }
  }
}

/// Keeps calls in order. Numbered ones are written up to a window ahead of the oldest, and others one at a time.
///
/// After a refusal, the lane waits until nothing is in flight and the backoff is over. Then its first call goes alone
/// until one succeeds.
@QuorateActor
final class Lane {
  /// The cluster remembers 256 numbers of a lane. One less keeps a command from evicting one that may be repeated.
  private static let window: UInt64 = 255

  var calls: [PendingCall] = []
  var lastNumber: UInt64
  var refusals = 0
  var isDue = false
  private var pause: Task<Void, Never>?
  private var pauseEnds: Int64 = 0

  init(lastNumber: UInt64 = 0) { self.lastNumber = lastNumber }

  /// The call that may be written now.
  var next: PendingCall? {
    guard let oldest = calls.first, !oldest.isHeld, pause == nil else { return nil }
    if refusals > 0 || oldest.number == 0 { return calls.contains { $0.isInFlight } ? nil : oldest }
    guard let call = calls.first(where: { !$0.isInFlight }), call === oldest || !call.rules.isAction else { return nil }
    return call.number < oldest.number + Self.window ? call : nil
  }

  /// Holds the lane for at least that long.
  func hold(millis: Int64, in scope: TaskScope, then resume: @escaping @QuorateActor () -> Void) {
    let ends = monotonicMillis() + millis
    guard pause == nil || ends > pauseEnds else { return }
    endPause()
    pauseEnds = ends
    pause = scope.launch {
      try await sleep(millis: millis)
      try Task.checkCancellation()
      self.pause = nil
      resume()
    }
  }

  func endPause() {
    pause?.cancel()
    pause = nil
  }
}

/// The lanes of a client. A number is never used twice for one order.
@QuorateActor
final class Lanes {
  /// How many lanes are kept before the idle ones are forgotten.
  private static let capacity = 8192

  private var lanes: [RequestOrder: Lane] = [:]
  /// No forgotten lane has used a higher number.
  private var floor: UInt64 = 0

  func lane(for order: RequestOrder) -> Lane {
    if order == .free { return Lane() }
    if let lane = lanes[order] { return lane }
    if lanes.count >= Self.capacity {
      floor = lanes.values.reduce(floor) { max($0, $1.lastNumber) }
      lanes = lanes.filter { !$0.value.calls.isEmpty }
    }
    let lane = Lane(lastNumber: floor)
    lanes[order] = lane
    return lane
  }
}
