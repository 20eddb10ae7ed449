extension MessageSpan {
  /// Whether the messages must be read again after an entry, which also tells whether the user still may.
  func isInvalidated(by entry: LogEntry, user: String) -> Bool {
    switch entry.what {
    case .policyChanged, .destroyed: true
    case .membersAdded(let change), .membersRemoved(let change): change.users.contains(user)
    case .rewritten(let range): !more || range.uptoSeq >= messages.first?.seq ?? 0
    default: false
    }
  }

  /// Applies an entry. The caller moves the offset.
  mutating func apply(_ entry: LogEntry, user: String) {
    if entry.cleared != nil { more = false }
    if let trimmed = entry.trimmed, let oldest = messages.first, trimmed.uptoSeq &+ 1 >= oldest.seq { more = false }
    messages.apply(entry, user: user)
  }
}

extension [Message] {
  /// Applies an entry of their log to messages, oldest first. If they are newer than it, later entries repair them.
  mutating func apply(_ entry: LogEntry, user: String) {
    let isByUser = entry.actor == user
    switch entry.what {
    case .message(let message):
      if message.seq > last?.seq ?? 0 { append(message) }
    case .edited(let edited):
      change(edited.seq) { message in
        let old = message
        message = edited
        // An entry does not say which reactions are the reader's.
        (message.reactions, message.pinned) = (old.reactions, old.pinned)
      }
    case .recalled(let recalled):
      change(recalled.seq) { $0 = recalled }
      if recalled.disappeared { removeAll { $0.seq == recalled.seq } }
      removeQuotes(of: [recalled.seq])
    case .reacted(let reacted): change(reacted.seq) { $0.react(reacted, isByUser: isByUser) }
    case .threadChanged(let thread): change(thread.seq) { $0.threadSummary = thread.summary }
    case .voted(let poll): change(poll.seq) { $0.tally(poll, isByUser: isByUser) }
    case .pollClosed(let poll): change(poll.seq) { $0.tally(poll, isByUser: false) }
    case .pinned(let pin): change(pin.seq) { $0.pinned = !pin.unpinned }
    case .hidden(let hidden): removeAll { hidden.seqs.contains($0.seq) }
    case .cleared(let cleared): removeAll { $0.seq <= cleared.uptoSeq }
    case .trimmed(let trimmed): removeAll { $0.seq <= trimmed.uptoSeq }
    default: break
    }
  }

  /// Quotes go with their message, without an entry of their own.
  mutating func removeQuotes(of seqs: Set<UInt64>) {
    for index in indices where seqs.contains(self[index].reply?.seq ?? 0) { self[index].reply?.quote = "" }
  }

  /// Returns the index of the first message at or after a sequence number, or the count.
  func lowerBound(of seq: UInt64) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if self[middle].seq < seq { low = middle + 1 } else { high = middle }
    }
    return low
  }

  private mutating func change(_ seq: UInt64, _ edit: (inout Message) -> Void) {
    let index = lowerBound(of: seq)
    if index < count, self[index].seq == seq { edit(&self[index]) }
  }
}

extension Message {
  mutating func react(_ change: Reacted, isByUser: Bool) {
    if !reactions.contains(where: { $0.emoji == change.emoji }) { reactions.append(Reaction(emoji: change.emoji)) }
    for index in reactions.indices where reactions[index].emoji == change.emoji {
      reactions[index].count = change.count
      if isByUser { reactions[index].own = !change.removed }
    }
    reactions.removeAll { $0.count == 0 }
  }

  fileprivate mutating func tally(_ change: PollChanged, isByUser: Bool) {
    guard let old = pollResults, var results = change.results else { return }
    results.own = isByUser ? change.options : old.own
    pollResults = results
  }
}
