/// Joins batches of a log, which arrive with gaps and duplicates, into one sequence of entries.
struct LogBuffer {
  /// How many entries wait for a slow reader. What does not fit is read from the log later.
  private static let maxQueued = 512
  /// How many pushed batches wait for the gap before them to be read.
  private static let maxEarly = 32

  var queue: [LogEntry] = []
  /// The log has to be read up to here, because pushes leave a gap.
  var mustRead: UInt64 = 0
  /// Everything up to here is queued or delivered. Nil: the end of the log, which the node will name.
  private(set) var joined: UInt64?
  /// The log is known to reach this offset.
  private(set) var last: UInt64 = 0
  /// Nothing past it is for this user.
  private(set) var stop: UInt64?
  private var early: [LogBatch] = []

  init(after offset: UInt64?) { joined = offset }

  /// Notes that a node pushes what comes after an offset.
  mutating func begin(after: UInt64, last: UInt64) {
    joined = joined ?? after
    if stop == nil {
      mustRead = max(mustRead, after)
      self.last = max(self.last, last)
    }
    joinEarly()
  }

  /// Takes a batch. One that the reader has requested is queued even if the queue is full.
  mutating func take(_ batch: LogBatch, isRequested: Bool) {
    last = max(last, batch.upto, batch.last)
    if batch.ended { (stop, last, mustRead) = (batch.upto, batch.upto, min(mustRead, batch.upto)) }
    place(batch, isRequested: isRequested)
    joinEarly()
  }

  private mutating func place(_ batch: LogBatch, isRequested: Bool) {
    let reached = joined.flatMap { batch.after <= $0 ? $0 : nil }
    let isFull = reached == nil ? early.count >= Self.maxEarly : !isRequested && queue.count >= Self.maxQueued
    if batch.behind || isFull {
      mustRead = max(mustRead, batch.upto)
    } else if let reached {
      queue += batch.entries.filter { $0.offset > reached && $0.offset <= batch.upto }
      joined = max(reached, batch.upto)
    } else {
      early.append(batch)
      mustRead = max(mustRead, batch.after)
    }
  }

  private mutating func joinEarly() {
    let batches = early.sorted { $0.after < $1.after }
    early = []
    for batch in batches { place(batch, isRequested: false) }
  }
}
