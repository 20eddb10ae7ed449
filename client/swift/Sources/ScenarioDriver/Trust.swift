import Foundation
import Quorate

// The driver trusts the CA in the PEM file that QUORATE_CA names.

#if canImport(Security)
  let trustingSession = Result {
    let pem = try String(contentsOfFile: need(ProcessInfo.processInfo.environment["QUORATE_CA"]), encoding: .utf8)
    let base64 = pem.split(separator: "\n").filter { !$0.hasPrefix("-") }.joined()
    return try ClientOptions.makeURLSession(trusting: [need(Data(base64Encoded: base64))])
  }
#else
  /// On Linux, URLSession has no way to add a CA. This replaces the function with which it gets a handle from libcurl.
  @_cdecl("curl_easy_init")
  public func makeCurlHandle() -> OpaquePointer? {
    typealias Create = @convention(c) () -> OpaquePointer?
    typealias SetOption = @convention(c) (OpaquePointer?, CInt, UnsafePointer<CChar>?) -> CInt
    let next = UnsafeMutableRawPointer(bitPattern: -1)  // RTLD_NEXT
    let caFileOption: CInt = 10_065  // CURLOPT_CAINFO
    let handle = unsafeBitCast(dlsym(next, "curl_easy_init"), to: Create.self)()
    _ = unsafeBitCast(dlsym(next, "curl_easy_setopt"), to: SetOption.self)(handle, caFileOption, getenv("QUORATE_CA"))
    return handle
  }
#endif
