import Foundation

/// One upload or download. Network failures are retried with a new link, and those of local files are thrown.
@QuorateActor
final class Transfer {
  /// How often in a row a transfer may fail without progress, although the session works.
  private static let maxFailures = 30
  /// How much of a download is requested at a time.
  private static let rangeBytes = 1 << 20

  private let context: Context
  private let conversation: String
  private let onProgress: @QuorateActor (TransferProgress) -> Void
  private var failures = 0

  init(context: Context, conversation: String, onProgress: @escaping @QuorateActor (TransferProgress) -> Void) {
    self.context = context
    self.conversation = conversation
    self.onProgress = onProgress
  }

  func upload(_ file: FileSource, key: String) async throws -> MessageElement {
    let header = BeginUpload(
      conversation: conversation, key: key, name: file.name, size: UInt64(file.size), contentType: file.contentType)
    while true {
      let upload = try await context.link.call(header)
      guard try await putParts(of: file, to: upload) else { continue }
      let element = try await context.link.call(FinishUpload(conversation: conversation, fileID: upload.fileID))
      return element.completed(with: file.media)
    }
  }

  func download(_ fileID: String, write: @QuorateActor (Data) async throws -> Void) async throws {
    var done = 0
    while true {
      let found = try await context.link.call(GetFileLinks(conversation: conversation, fileIDs: [fileID]))
      guard let file = found.links.first?.original else {
        throw QuorateError(found.skipped.first?.error ?? WireError(text: "the response has no link"))
      }
      let size = Int(clamping: file.size)
      onProgress(TransferProgress(bytes: done, total: size))
      while done < size, let part = try await getPart(of: file.url, done..<min(done + Self.rangeBytes, size), size) {
        try await write(part)
        done += part.count
        onProgress(TransferProgress(bytes: done, total: size))
      }
      if done >= size { return }
    }
  }

  /// Returns false if the upload must begin again.
  private func putParts(of file: FileSource, to upload: Upload) async throws -> Bool {
    var done = Int(clamping: upload.received)
    onProgress(TransferProgress(bytes: done, total: file.size))
    while done < file.size {
      let part = try await file.read(from: done, count: max(Int(clamping: upload.partSize), 1))
      let request = HTTPRequest(
        url: "\(upload.url)?offset=\(done)", method: "PUT", headers: ["Content-Type": "application/octet-stream"],
        body: part)
      guard try await exchange(request) != nil else { return false }
      done += part.count
      onProgress(TransferProgress(bytes: done, total: file.size))
    }
    return true
  }

  private func getPart(of path: String, _ range: Range<Int>, _ size: Int) async throws -> Data? {
    let request = HTTPRequest(url: path, headers: ["Range": "bytes=\(range.lowerBound)-\(range.upperBound - 1)"])
    // A proxy may ignore the range.
    let response = try await exchange(request) { $0.body.count == ($0.status == 206 ? range.count : size) }
    return response.map { $0.status == 206 ? $0.body : $0.body.dropFirst(range.lowerBound) }
  }

  /// Requests a path of the latest node. Returns nil, after a backoff, if a new link or another node may help.
  private func exchange(_ request: HTTPRequest, isComplete: (HTTPResponse) -> Bool = { _ in true }) async throws
    -> HTTPResponse?
  {
    if let ended = context.link.ended { throw ended }
    var request = request
    request.url = context.facts.value.httpBase + request.url
    do {
      let response = try await context.transport.exchange(request)
      guard (200..<300).contains(response.status) else { throw refusal(in: response) }
      guard isComplete(response) else { throw QuorateError(.unavailable, "the response has the wrong size") }
      failures = 0
      return response
    } catch {
      try Task.checkCancellation()
      let error = QuorateError(wrapping: error, as: .unavailable, doing: "transfer a file")
      failures += 1
      let isTemporary =
        error.code.isRetryable || error.retryAfterMillis > 0 || [.conflict, .unauthenticated].contains(error.code)
      guard isTemporary, failures <= Self.maxFailures else { throw error }
      try await sleep(millis: error.retryAfterMillis + backoff(failures))
      return nil
    }
  }

  /// Converts the refusal of a node, which is JSON, or that of a proxy.
  private func refusal(in response: HTTPResponse) -> QuorateError {
    struct Body: Decodable {
      let code: String
      let error: String?
    }
    let body = try? JSONDecoder().decode(Body.self, from: response.body)
    let code = ErrorCode(rawValue: body?.code ?? "") ?? (response.status >= 500 ? .unavailable : .invalid)
    var error = QuorateError(code, body?.error ?? "HTTP status \(response.status)")
    error.retryAfterMillis = Int64(response.retryAfterSeconds) * 1000
    return error
  }
}

extension MessageElement {
  /// Adds the measures that the cluster could not read from the content.
  fileprivate func completed(with known: Media) -> MessageElement {
    func complete(_ media: Media) -> Media {
      var media = media
      if media.width == 0 { media.width = known.width }
      if media.height == 0 { media.height = known.height }
      if media.seconds == 0 { media.seconds = known.seconds }
      return media
    }
    switch what {
    case .image(let media): return MessageElement(what: .image(complete(media)))
    case .audio(let media): return MessageElement(what: .audio(complete(media)))
    case .video(let media): return MessageElement(what: .video(complete(media)))
    case .file(let media): return MessageElement(what: .file(complete(media)))
    default: return self
    }
  }
}
