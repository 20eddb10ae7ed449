/// Estimates the cluster's time. Setting the device's clock does not move it.
///
/// Until a node has told its time, it counts from the device's time at the start, corrected by the skew of the last
/// run. That is a guess, so what is done because of it must be repairable.
@QuorateActor
final class ServerClock {
  private static let key = "clock"
  /// A smaller change of the skew is not worth a write.
  private static let toleranceMillis: UInt64 = 60_000

  private let records: Records
  private let facts: Locked<SessionFacts>
  private var storedSkew: Int64 = 0
  private var isConfirmed = false

  init(records: Records, facts: Locked<SessionFacts>) {
    self.records = records
    self.facts = facts
    // It is the cache's first job, so no stored message is judged without the skew.
    records.exclusive("read the clock's skew") { [self] in
      storedSkew = try await records.cached(ClockRecord.self, forKey: Self.key)?.skewMillis ?? 0
      if !isConfirmed { facts.update { $0.clockOrigin &+= storedSkew } }
    }
  }

  func set(from session: Session) {
    facts.update { $0.clockOrigin = session.welcome.serverMillis &- session.welcomed }
    isConfirmed = true
    save()
  }

  func save() {
    guard isConfirmed else { return }
    records.later("save the clock's skew") { [self] in
      let skew = facts.value.serverMillis &- wallMillis()
      guard (skew &- storedSkew).magnitude > Self.toleranceMillis else { return }
      try await records.writeCached(ClockRecord(skewMillis: skew).encoded(), forKey: Self.key)
      storedSkew = skew
    }
  }
}
