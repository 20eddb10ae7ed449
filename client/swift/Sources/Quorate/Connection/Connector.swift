/// Opens sessions, one at a time.
@QuorateActor
final class Connector {
  /// How long a session must last for the backoff to start again. Dropped clients must not flood the cluster.
  private static let lastingMillis: Int64 = 5000

  /// Hears of each attempt that will be repeated.
  var onFailure: @QuorateActor (QuorateError) -> Void = { _ in }
  /// Whether the next session starts in the background.
  var background: Bool
  /// That of the last welcome or refresh, until it is refused.
  var sessionToken = ""
  /// The session that is signing in.
  private(set) var attempt: Session?

  private let options: ClientOptions
  private let identity: Identity
  private let transport: any Transport
  private let scope: TaskScope
  private let instance = randomBytes(16)
  private var servers: Servers
  private var last: Welcome?
  private var failures = 0

  init(options: ClientOptions, servers: Servers, identity: Identity, transport: any Transport, scope: TaskScope) {
    self.options = options
    self.servers = servers
    self.identity = identity
    self.transport = transport
    self.scope = scope
    background = options.background
  }

  /// Tries the servers round after round, until one admits the client or refuses it for good.
  func connect(after lost: Session? = nil) async throws -> Session {
    if let lost { failures = wallMillis() - lost.began >= Self.lastingMillis ? 0 : failures + 1 }
    var hintMillis = lost?.ended?.retryAfterMillis ?? 0
    while true {
      for server in order(after: lost) {
        if failures > 0 || hintMillis > 0 { try await sleep(millis: hintMillis + backoff(failures)) }
        do {
          return try await open(server)
        } catch let error as QuorateError where !error.isFatal {
          failures += 1
          hintMillis = error.retryAfterMillis
          onFailure(error)
        }
      }
    }
  }

  /// Looks for a session at another node, for as long as the old one serves.
  func replace(_ old: Session) async throws -> Session? {
    var rounds = 0
    while old.ended == nil {
      for server in order(after: old) where server != old.server && old.ended == nil {
        guard let next = try? await open(server) else { continue }
        // With a tag, the new session has ended the old one.
        if next.welcome.node != old.welcome.node || !options.tag.isEmpty { return next }
        next.end(QuorateError(.closed, "it is the same node"))
      }
      rounds += 1
      try await old.pause(millis: backoff(rounds))
    }
    return nil
  }

  /// Calls the app's token function. It has a task of its own, since it may ignore a cancellation.
  func fetchToken() async throws -> String {
    var result: Result<String, QuorateError>?
    let done = Signal()
    let fetch = Task { [token = options.token] in
      do {
        result = .success(try await token())
      } catch {
        result = .failure(QuorateError(wrapping: error, as: .unavailable, doing: "the token function has failed"))
      }
      done.notify()
    }
    defer { fetch.cancel() }
    return try await done.value { result }.get()
  }

  private func order(after session: Session?) -> [Server] {
    if let session { servers.learn(session.nodes, from: session.server) }
    return servers.order(after: session?.server, recommended: session?.recommended)
  }

  private func open(_ server: Server) async throws -> Session {
    try Task.checkCancellation()
    do {
      if !sessionToken.isEmpty { return try await signIn(at: server, token: sessionToken) }
    } catch let error as QuorateError where error.needsToken {
      sessionToken = ""
    }
    return try await signIn(at: server, token: try await checkedToken())
  }

  private func checkedToken() async throws -> String {
    defer { identity.settle() }
    let token = try await fetchToken()
    try identity.check(token: token)
    return token
  }

  private func signIn(at server: Server, token: String) async throws -> Session {
    try Task.checkCancellation()
    let hello = Hello(
      version: 1, app: options.app, token: token, device: options.device, instance: instance, agent: "quorate-swift",
      tag: options.tag,
      reconnect: last != nil && !options.tag.isEmpty,  // whoever has taken the tag meanwhile keeps it
      will: options.will, platform: options.platform, login: last?.login ?? 0, background: background)
    let session = Session(server: server, transport: transport, parent: scope)
    attempt = session
    defer { attempt = nil }
    do {
      try await session.signIn(hello, timeoutMillis: options.attemptMillis)
      try identity.check(user: session.welcome.user)
    } catch let error as QuorateError {
      throw session.end(error)
    }
    last = session.welcome
    sessionToken = session.welcome.sessionToken
    return session
  }
}
