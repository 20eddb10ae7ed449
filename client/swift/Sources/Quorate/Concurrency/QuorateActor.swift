/// Owns the mutable state of all clients. Apps need not name it: `await` switches to it.
///
/// Nothing on it blocks. Each operation makes its changes before it first suspends, or under a lock of its own.
@globalActor
public actor QuorateActor {
  /// The one instance.
  public static let shared = QuorateActor()
}

/// Runs the work of synchronous calls on the actor, in the order of those calls. Tasks alone promise no order.
enum Mailbox {
  private static let waiting = Locked<[@QuorateActor () -> Void]>([])

  static func post(_ work: @escaping @QuorateActor () -> Void) {
    let isFirst = waiting.update {
      $0.append(work)
      return $0.count == 1
    }
    if isFirst { Task { @QuorateActor in drain() } }
  }

  /// Asynchronous calls begin with this, so that they do not overtake earlier synchronous ones.
  @QuorateActor static func drain() {
    let all = waiting.update { waiting in
      defer { waiting = [] }
      return waiting
    }
    for work in all { work() }
  }
}

/// A value that lives on the actor, although any thread may ask for its creation.
final class Confined<Value>: Sendable {
  private let make: @QuorateActor () -> Value
  @QuorateActor private var made: Value?

  init(_ make: @escaping @QuorateActor () -> Value) {
    self.make = make
    post { _ in }
  }

  /// The value, for an asynchronous call.
  @QuorateActor var current: Value {
    Mailbox.drain()
    return value
  }

  /// The value, for work that the mailbox runs.
  @QuorateActor var value: Value {
    let value = made ?? make()
    made = value
    return value
  }

  func post(_ work: @escaping @QuorateActor (Value) -> Void) {
    Mailbox.post { work(self.value) }
  }
}
