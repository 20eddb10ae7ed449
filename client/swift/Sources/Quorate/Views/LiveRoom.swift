/// All attributes and counters of a room or a group, kept current until it is closed or released.
///
/// While it is open, the user is a viewer of the room.
public final class LiveRoom: Sendable {
  /// The shared state of a room.
  public struct State: Sendable, Equatable, ViewState {
    /// The attributes by key.
    public internal(set) var attributes: [String: Attribute] = [:]
    /// The counters by key. They change at most once a second.
    public internal(set) var counters: [String: Int64] = [:]
    /// Why it is no longer kept current, as when the user has lost access.
    public internal(set) var error: QuorateError?

    /// Creates the empty state.
    public init() {}
  }

  /// The room.
  public let conversation: Conversation
  private let handle: ViewHandle<State, LiveRoomModel>

  /// Reads the state, and follows it from then on.
  public init(_ conversation: Conversation) async throws {
    let id = try conversation.checkedID()
    self.conversation = conversation
    handle = ViewHandle(conversation.client, State()) {
      LiveRoomModel(id: id, context: $0.context, scope: $1, shown: $2)
    }
    try await handle.use { try await $0.start() }
  }

  /// The current state.
  public var state: State { handle.state }

  /// The current state and each later one, until it is closed. A slow reader skips to the newest.
  public var states: AsyncStream<State> { handle.states }

  /// Stops keeping it current.
  public func close() { handle.close() }
}

@QuorateActor
private struct LiveRoomModel {
  let id: String
  let context: Context
  let scope: TaskScope
  let shown: Observed<LiveRoom.State>

  func start() async throws {
    let first = try await load()
    scope.launch {
      do {
        var offset = first
        while true {
          try await follow(after: offset)
          offset = try await load()
        }
      } catch let error as QuorateError {
        shown.update { $0.error = error }
        scope.cancel()
      }
    }
  }

  /// Returns the offset that the state reflects.
  private func load() async throws -> UInt64 {
    let room = try await context.link.call(GetRoom(conversation: id))
    shown.update {
      $0.attributes = Dictionary(room.attributes.map { ($0.key, $0) }) { _, last in last }
      $0.counters = room.counters
    }
    return room.offset
  }

  /// Applies entries. It returns if the position is no longer kept.
  private func follow(after start: UInt64) async throws {
    do {
      let log = try await context.subscriptions.open(id, after: start)
      defer { log.close() }
      var loaded = start
      while true {
        let entry = try await log.next()
        guard entry.offset > loaded else { continue }
        if let counters = entry.countersChanged { shown.update { $0.counters = counters.values } }
        guard let changes = entry.attributesChanged?.changes else { continue }
        if changes.isEmpty { loaded = try await load() }  // a user was erased
        shown.update { state in
          for change in changes { state.attributes[change.key] = change.removed ? nil : change }
        }
      }
    } catch let error as QuorateError where error.code == .startOver {
      return
    }
  }
}
