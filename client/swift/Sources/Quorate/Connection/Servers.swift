import Foundation

/// The address of a node's WebSocket.
struct Server: Hashable, Sendable {
  let url: URL
  private let parts: URLComponents

  init?(_ text: String, defaultPath: String = "/") {
    let schemes = ["http": "ws", "ws": "ws", "https": "wss", "wss": "wss"]
    guard var parts = URLComponents(string: text), parts.host?.isEmpty == false,
      let scheme = schemes[parts.scheme?.lowercased() ?? ""]
    else { return nil }
    parts.scheme = scheme
    parts.fragment = nil
    if parts.path.isEmpty || parts.path == "/" { parts.path = defaultPath }
    guard let url = parts.url else { return nil }
    self.url = url
    self.parts = parts
  }

  static func == (a: Server, b: Server) -> Bool { a.url == b.url }

  func hash(into hasher: inout Hasher) { hasher.combine(url) }

  /// The URL for error messages, without the parts that may hold credentials.
  var name: String {
    var parts = parts
    (parts.user, parts.password, parts.query) = (nil, nil, nil)
    return parts.string ?? ""
  }

  /// Where the node serves HTTP.
  var httpBase: String {
    var base = "http" + name.dropFirst("ws".count)
    if base.hasSuffix("/") { base.removeLast() }
    if parts.path.hasSuffix("/ws") || parts.path.hasSuffix("/ws/") { base.removeLast("/ws".count) }
    return base
  }

  /// Returns how to reach another node in the same way. A client that came over TLS never continues without it.
  func reach(_ node: NodeInfo) -> Server? {
    let other = Server(node.http, defaultPath: parts.path)
    return parts.scheme == "wss" && other?.parts.scheme != "wss" ? nil : other
  }
}

/// The servers that a client can connect to.
struct Servers: Sendable {
  private let preferred: [Server]
  private var learned: [Server] = []

  init(_ texts: [String]) throws {
    guard !texts.isEmpty else { throw QuorateError(.invalid, "name at least one server") }
    preferred = try texts.map { text in
      guard let server = Server(text) else {
        throw QuorateError(.invalid, "server \"\(text)\": want ws://, wss://, http:// or https:// and a host")
      }
      return server
    }
  }

  /// Remembers nodes. They are shuffled, so that the clients of a dead node spread over the others.
  mutating func learn(_ nodes: [NodeInfo], from server: Server) { learned = nodes.compactMap(server.reach).shuffled() }

  /// Returns the servers to try: the last one at the end, and the node that it has recommended first.
  func order(after last: Server?, recommended: NodeInfo?) -> [Server] {
    let first = recommended.flatMap { last?.reach($0) }.map { [$0] } ?? []
    var seen: Set<Server> = []
    let all = (first + preferred + learned).filter { seen.insert($0).inserted }
    return all.filter { $0 != last } + all.filter { $0 == last }
  }
}
