import Foundation

// Linux has no CryptoKit. The client needs none of this, since apps get their tokens from a server.

func signToken(app: String, user: String, key: String, lifeSeconds: Int) throws -> String {
  let issued = Int(Date().timeIntervalSince1970)
  let claims: JSON = ["sub": user, "aud": app, "iat": issued, "exp": issued + lifeSeconds, "jti": UUID().uuidString]
  let parts = try [["alg": "HS256", "typ": "JWT"], claims].map { try JSONSerialization.data(withJSONObject: $0) }
  let signed = parts.map(base64URL).joined(separator: ".")

  let secret = key.utf8.count > 64 ? sha256(Array(key.utf8)) : Array(key.utf8)
  let block = secret + [UInt8](repeating: 0, count: 64 - secret.count)
  let inner = sha256(block.map { $0 ^ 0x36 } + signed.utf8)
  return signed + "." + base64URL(Data(sha256(block.map { $0 ^ 0x5c } + inner)))
}

private func base64URL(_ data: Data) -> String {
  data.base64EncodedString().replacingOccurrences(of: "+", with: "-").replacingOccurrences(of: "/", with: "_")
    .replacingOccurrences(of: "=", with: "")
}

/// SHA-256 of FIPS 180-4. Its constants are the fractions of the roots of the first primes.
func sha256(_ message: [UInt8]) -> [UInt8] {
  func fraction(_ root: Double) -> UInt32 { UInt32((root - root.rounded(.down)) * 4_294_967_296) }
  func rotate(_ word: UInt32, _ bits: UInt32) -> UInt32 { word &>> bits | word &<< (32 - bits) }
  let primes = (2...311).filter { number in (2..<number).allSatisfy { number % $0 != 0 } }.map { Double($0) }
  let constants = primes.map { fraction(cbrt($0)) }
  var hash = primes.prefix(8).map { fraction($0.squareRoot()) }

  var bytes = message + [0x80] + [UInt8](repeating: 0, count: (119 - message.count % 64) % 64)
  bytes += withUnsafeBytes(of: UInt64(message.count * 8).bigEndian) { Array($0) }
  var words = [UInt32](repeating: 0, count: 64)
  for start in stride(from: 0, to: bytes.count, by: 64) {
    var (a, b, c, d, e, f, g, h) = (hash[0], hash[1], hash[2], hash[3], hash[4], hash[5], hash[6], hash[7])
    var i = 0
    while i < 64 {
      if i < 16 {
        words[i] = bytes.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: start + 4 * i, as: UInt32.self) }.bigEndian
      } else {
        let (x, y) = (words[i - 15], words[i - 2])
        let low: UInt32 = rotate(x, 7) ^ rotate(x, 18) ^ (x &>> 3)
        let high: UInt32 = rotate(y, 17) ^ rotate(y, 19) ^ (y &>> 10)
        words[i] = words[i - 16] &+ low &+ words[i - 7] &+ high
      }
      let choice: UInt32 = (e & f) ^ (~e & g)
      let majority: UInt32 = (a & b) ^ (c & (a ^ b))
      let sumE: UInt32 = rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)
      let sumA: UInt32 = rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)
      let mixed: UInt32 = h &+ sumE &+ choice &+ constants[i] &+ words[i]
      (h, g, f, e) = (g, f, e, d &+ mixed)
      (d, c, b, a) = (c, b, a, mixed &+ sumA &+ majority)
      i += 1
    }
    hash = zip(hash, [a, b, c, d, e, f, g, h]).map { $0 &+ $1 }
  }
  return hash.flatMap { word in withUnsafeBytes(of: word.bigEndian) { Array($0) } }
}
