import Foundation

#if canImport(FoundationNetworking)
  import FoundationNetworking
#endif

/// The network, as far as the client needs it. Tests replace it.
protocol Transport: Sendable {
  func connect(to server: URL) -> any Socket
  func exchange(_ request: HTTPRequest) async throws -> HTTPResponse
}

/// A WebSocket.
protocol Socket: Sendable {
  /// Queues a message. If it cannot be sent, ``receive()`` fails.
  func send(_ message: Data)
  /// Returns the next bytes, which may be only a part of a message.
  func receive() async throws -> Data
  func close()
}

/// Thrown by a socket that the other side has closed with a status.
struct SocketClosed: Error {
  let status: Int
}

struct HTTPRequest: Sendable {
  var url: String
  var method = "GET"
  var headers: [String: String] = [:]
  var body: Data?
}

struct HTTPResponse: Sendable {
  var status: Int
  var body = Data()
  var retryAfterSeconds: UInt32 = 0
}

struct URLSessionTransport: Transport {
  /// It is never invalidated, since creating a task in an invalid session stops the process.
  private static let sharedSession = URLSession(
    configuration: .quorate, delegate: SessionDelegate(), delegateQueue: nil)

  private let session: URLSession

  init(session: URLSession?) { self.session = session ?? Self.sharedSession }

  func connect(to server: URL) -> any Socket {
    var request = URLRequest(url: server)
    request.setValue("quorate.v1", forHTTPHeaderField: "Sec-WebSocket-Protocol")
    #if canImport(FoundationNetworking)
      request.setValue("Upgrade", forHTTPHeaderField: "Connection")  // Linux would send keep-alive
    #endif
    return URLSessionSocket(session.webSocketTask(with: request))
  }

  func exchange(_ request: HTTPRequest) async throws -> HTTPResponse {
    guard let url = URL(string: request.url) else { throw URLError(.badURL) }
    // The timeout is for a pause between two bytes.
    var outgoing = URLRequest(url: url, cachePolicy: .reloadIgnoringLocalCacheData, timeoutInterval: 60)
    outgoing.httpMethod = request.method
    outgoing.allHTTPHeaderFields = request.headers
    outgoing.httpBody = request.body
    let (body, incoming) = try await session.data(for: outgoing)
    guard let response = incoming as? HTTPURLResponse else { throw URLError(.badServerResponse) }
    let retryAfter = response.value(forHTTPHeaderField: "Retry-After").flatMap { UInt32($0) }
    return HTTPResponse(status: response.statusCode, body: body, retryAfterSeconds: retryAfter ?? 0)
  }
}

private final class URLSessionSocket: Socket {
  private let task: URLSessionWebSocketTask
  private let outgoing: AsyncStream<Data>.Continuation
  private let hasFailed = Locked(false)

  init(_ task: URLSessionWebSocketTask) {
    let (messages, outgoing) = AsyncStream<Data>.makeStream()
    self.task = task
    self.outgoing = outgoing
    task.maximumMessageSize = FrameAssembler.maxFrameBytes  // the default is less than a full frame with its length
    task.resume()
    // One task sends everything, to keep the order. The link's limit of requests in flight bounds the queue.
    Task {
      do {
        for await message in messages { try await task.send(.data(message)) }
      } catch {
        task.cancel(with: .goingAway, reason: nil)
      }
    }
  }

  func send(_ message: Data) { outgoing.yield(message) }

  func receive() async throws -> Data {
    do {
      guard case .data(let data) = try await nextMessage() else { throw URLError(.cannotParseResponse) }
      return data
    } catch {
      let isFirstFailure = hasFailed.update { hasFailed in
        defer { hasFailed = true }
        return !hasFailed
      }
      if isFirstFailure, let rest = undelivered { return rest }
      let status = task.closeCode.rawValue
      throw status > URLSessionWebSocketTask.CloseCode.goingAway.rawValue ? SocketClosed(status: status) : error
    }
  }

  func close() {
    outgoing.finish()
    task.cancel(with: .normalClosure, reason: nil)
  }

  /// On iOS 15 and 16, `await task.receive()` may never return after a close, and would keep the session in memory.
  private func nextMessage() async throws -> URLSessionWebSocketTask.Message {
    let (messages, arrival) = AsyncThrowingStream<URLSessionWebSocketTask.Message, any Error>.makeStream()
    #if canImport(FoundationNetworking)
      let receiving = Task { [task] in try await task.receive() }  // Linux has no variant with a callback
      Task { _ = arrival.yield(with: await receiving.result) }
    #else
      task.receive { arrival.yield(with: $0) }
    #endif
    for try await message in messages { return message }
    throw CancellationError()
  }

  /// Linux withholds the messages that arrive together with a close. The last one says why the node has closed.
  private var undelivered: Data? {
    #if canImport(FoundationNetworking)
      let messages = Mirror(reflecting: task).descendant("receiveBuffer") as? [URLSessionWebSocketTask.Message]
      return messages?.reduce(into: Data()) { if case .data(let data) = $1 { $0.append(data) } }
    #else
      return nil
    #endif
  }
}
