import Foundation

/// A value that any thread may use. The standard library's `Mutex` needs iOS 18.
final class Locked<Value: Sendable>: @unchecked Sendable {
  private let lock = NSLock()
  private var stored: Value

  init(_ value: Value) { stored = value }

  var value: Value { update { $0 } }

  func update<Output>(_ change: (inout Value) -> Output) -> Output {
    lock.lock()
    defer { lock.unlock() }
    return change(&stored)
  }
}
