/// Profiles and presence of users, kept current until it is closed or released.
///
/// All instances of a client share what they know.
public final class People: Sendable {
  /// What is known of the watched users.
  public struct State: Sendable, Equatable, ViewState {
    /// By user id.
    public internal(set) var people: [String: Person] = [:]
    /// Why it is no longer kept current.
    public internal(set) var error: QuorateError?

    /// Creates the empty state.
    public init() {}

    /// Returns a user, or nil if they are not watched or not known yet.
    public subscript(user: String) -> Person? { people[user] }
  }

  private let handle: ViewHandle<State, (watch: PeopleWatch, interest: PeopleWatch.Interest)>

  /// Watches the client's own user, and with `friends` whoever is their friend.
  public init(_ client: Client, friends: Bool = false) {
    handle = ViewHandle(client, State()) { engine, scope, shown in
      (engine.peopleWatch, engine.peopleWatch.open(friends: friends, shown: shown, during: scope))
    }
  }

  /// The current state.
  public var state: State { handle.state }

  /// The current state and each later one, until it is closed. A slow reader skips to the newest.
  public var states: AsyncStream<State> { handle.states }

  /// Watches these users too, up to 1,000 for a client. Naming one again costs nothing.
  ///
  /// A refusal is one of the client's `failed` events.
  public func watch(_ users: [String]) { handle.post { $0.watch.add(users, to: $0.interest) } }

  /// Stops watching these users, and forgets those who are not watched for another reason.
  public func unwatch(_ users: [String]) { handle.post { $0.watch.remove(users, from: $0.interest) } }

  /// Stops keeping it current.
  public func close() { handle.close() }
}
