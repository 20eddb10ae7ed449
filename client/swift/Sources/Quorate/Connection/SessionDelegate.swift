import Foundation

#if canImport(FoundationNetworking)
  import FoundationNetworking
#endif
#if canImport(Security)
  import Security
#endif

extension URLSessionConfiguration {
  /// Keeps neither files nor cookies.
  static var quorate: URLSessionConfiguration {
    let configuration = URLSessionConfiguration.ephemeral
    configuration.urlCache = nil
    configuration.httpShouldSetCookies = false
    configuration.httpMaximumConnectionsPerHost = 1000  // all clients of a process share the session
    return configuration
  }
}

/// Refuses redirects that would give up TLS, and may trust a private CA.
final class SessionDelegate: NSObject, URLSessionTaskDelegate, Sendable {
  /// Certificates in DER. Empty: those of the system.
  private let anchors: [Data]

  init(anchors: [Data] = []) { self.anchors = anchors }

  func urlSession(
    _ session: URLSession, task: URLSessionTask, willPerformHTTPRedirection response: HTTPURLResponse,
    newRequest request: URLRequest, completionHandler: @escaping @Sendable (URLRequest?) -> Void
  ) {
    let secure: [String?] = ["https", "wss"]
    let givesUpTLS = secure.contains(task.originalRequest?.url?.scheme) && !secure.contains(request.url?.scheme)
    completionHandler(givesUpTLS ? nil : request)
  }

  #if canImport(Security)
    func urlSession(
      _ session: URLSession, didReceive challenge: URLAuthenticationChallenge,
      completionHandler: @escaping @Sendable (URLSession.AuthChallengeDisposition, URLCredential?) -> Void
    ) {
      guard !anchors.isEmpty, let trust = challenge.protectionSpace.serverTrust else {
        completionHandler(.performDefaultHandling, nil)
        return
      }
      // The trust has the policy for this host already, so the name and the dates are still checked.
      let certificates = anchors.compactMap { SecCertificateCreateWithData(nil, $0 as CFData) }
      let hasAnchors = SecTrustSetAnchorCertificates(trust, certificates as CFArray) == errSecSuccess
      if hasAnchors, SecTrustEvaluateWithError(trust, nil) {
        completionHandler(.useCredential, URLCredential(trust: trust))
      } else {
        completionHandler(.cancelAuthenticationChallenge, nil)
      }
    }
  #endif
}

#if canImport(Security)
  extension ClientOptions {
    /// Returns a session for ``urlSession`` that trusts only these CAs, each a certificate in DER.
    ///
    /// Create it once for the process: a session with a delegate lives until it is invalidated.
    public static func makeURLSession(trusting certificates: [Data]) throws -> URLSession {
      let areValid = certificates.allSatisfy { SecCertificateCreateWithData(nil, $0 as CFData) != nil }
      guard areValid, !certificates.isEmpty else {
        throw QuorateError(.invalid, "want certificates in DER: convert them with openssl x509 -outform der")
      }
      return URLSession(configuration: .quorate, delegate: SessionDelegate(anchors: certificates), delegateQueue: nil)
    }
  }
#endif
