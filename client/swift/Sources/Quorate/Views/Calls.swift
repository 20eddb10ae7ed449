/// The user's incoming and outgoing calls, including those that were ringing before it was opened.
///
/// A call that still rings a second after its deadline times out, also without a connection and whatever the device's
/// clock says. Start and answer calls with the requests `StartCall`, `AcceptCall`, `RejectCall` and `CancelCall`.
public final class Calls: Sendable {
  /// The calls that ring, or have recently stopped.
  public struct State: Sendable, Equatable, ViewState {
    /// The calls that ring for the user, oldest first.
    public internal(set) var ringing: [Call] = []
    /// Why it is no longer kept current.
    public internal(set) var error: QuorateError?
    var all: [Call] = []

    /// Creates the empty state.
    public init() {}

    /// Returns a call, or nil if it is not known yet or the user can no longer read it.
    public subscript(id: String) -> Call? { all.first { $0.id == id } }
  }

  private let handle: ViewHandle<State, CallsModel>

  /// Watches the calls until it is closed or released.
  public init(_ client: Client) {
    handle = ViewHandle(client, State()) { CallsModel(context: $0.context, scope: $1, shown: $2) }
  }

  /// The current state.
  public var state: State { handle.state }

  /// The current state and each later one, until it is closed. A slow reader skips to the newest.
  public var states: AsyncStream<State> { handle.states }

  /// Stops keeping it current.
  public func close() { handle.close() }
}

extension Call {
  /// Tells whether the user has yet to answer or, as the caller, still waits for an answer.
  public func rings(for user: String) -> Bool {
    invitees.contains { $0.state == .ringing && ($0.user == user || caller == user) }
  }
}
