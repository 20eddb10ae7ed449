import Foundation

// Views and the store hold only the cluster's data, and these functions apply the user's actions on top. They change
// nothing that already reflects an action. To undo one is to leave it out.

extension [Message] {
  /// Applies actions of their conversation.
  func overlaid(with actions: some Sequence<ActionRecord>) -> [Message] {
    actions.reduce(into: self) { $0.overlay($1) }
  }

  private mutating func overlay(_ action: ActionRecord) {
    switch action.request.op {
    case .react(let react):
      if let index = changeable(react.id) { self[index].overlay(react) }
    case .editMessage(let edit):
      if let index = changeable(edit.id) { self[index].overlay(edit, at: action.millis) }
    case .recallMessage(let recall):
      guard let index = changeable(recall.id) else { return }
      self[index].recall()
      removeQuotes(of: [self[index].seq])
    case .hideMessages(let hide):
      removeAll { hide.ids.contains($0.id) }
    default:
      break
    }
  }

  private func changeable(_ id: String) -> Int? { lastIndex { $0.id == id && !$0.recalled } }
}

extension ChatSpan {
  /// Applies actions to the chats that they name, and to the totals. The result cannot resume a watch.
  func overlaid(with actions: [ActionRecord]) -> ChatSpan {
    var result = ChatSpan(chats: chats, totals: totals, more: more)
    guard !actions.isEmpty else { return result }
    let indices = Dictionary(zip(chats.map(\.id), chats.indices)) { first, _ in first }
    for action in actions {
      let skipped = action.done?.skipped.map(\.subject) ?? []
      for id in action.content?.targets ?? [] where !skipped.contains(id) {
        if let index = indices[id] { result.chats[index].overlay(action) }
      }
    }
    let (before, after) = (sum, result.sum)
    for count in [\Totals.unread, \.loud, \.unreadThreads, \.unreadTopics] {
      let raised = totals[keyPath: count] &+ after[keyPath: count]
      result.totals[keyPath: count] = raised - min(raised, before[keyPath: count])
    }
    result.chats.sort { $0.precedes($1) }
    return result
  }

  /// What these chats add to the totals.
  private var sum: Totals {
    var sum = Totals()
    for chat in chats where !chat.archived {
      sum.unread &+= chat.unread
      if chat.notify == .all { sum.loud &+= chat.unread }
      sum.unreadThreads += UInt64(chat.unreadThreads)
      sum.unreadTopics += UInt64(chat.unreadTopics)
    }
    return sum
  }
}

extension Chat {
  fileprivate mutating func overlay(_ action: ActionRecord) {
    switch action.request.op {
    case .moveCursor(let move) where move.readSeq > readSeq:
      // Only the cluster knows which of the later messages count.
      let end = last?.seq ?? readSeq &+ unread
      (readSeq, unread) = (move.readSeq, min(unread, end - min(end, move.readSeq)))
      mentions.removeAll { $0.seq <= move.readSeq }
    case .setChats(let change):
      pinned = change.pinned ?? pinned
      marks = (marks | change.mark) & ~change.unmark
      guard let text = change.draft, text != draft else { return }
      (draft, draftMillis) = (text, text.isEmpty ? 0 : action.millis)
      activeMillis = max(activeMillis, draftMillis)
    case .setNotify(let change):
      (notify, quietUntilMillis) = (change.notify, change.untilMillis)
    case .archiveChats(let change):
      archived = !change.unarchive
    case .editMessage, .recallMessage, .hideMessages:
      guard !action.isLogged(by: lastOffset) else { return }
      last = last.flatMap { [$0].overlaid(with: [action]).first }
    default:
      break
    }
  }
}

extension Message {
  func hasContent(of edit: EditMessage) -> Bool {
    let isSame = edit.elements.isEmpty ? body == edit.body : elements == edit.elements
    return isSame && id == edit.id && custom == edit.custom ?? custom
  }

  fileprivate mutating func overlay(_ request: React) {
    let emoji = request.emoji.withoutVariations
    let old = reactions.first { $0.emoji.withoutVariations == emoji } ?? Reaction(emoji: request.emoji)
    guard old.own == request.remove else { return }
    var change = Reacted(emoji: old.emoji, removed: request.remove)
    change.count = request.remove ? max(old.count, 1) - 1 : old.count &+ 1
    react(change, isByUser: true)
  }

  fileprivate mutating func overlay(_ edit: EditMessage, at millis: Int64) {
    guard !hasContent(of: edit) else { return }
    (body, contentType, elements, custom) = (edit.body, edit.contentType, edit.elements, edit.custom ?? custom)
    (mentions, mentionAll, editedMillis) = (edit.mentions, edit.mentionAll, millis)
  }

  fileprivate mutating func recall() {
    (recalled, mentionAll, pinned, streaming) = (true, false, false, false)
    (body, custom, elements, mentions, reactions) = (Data(), Data(), [], [], [])
    (reply, poll, pollResults) = (nil, nil, nil)
  }
}

extension String {
  /// The cluster ignores variation selectors when it compares reactions.
  fileprivate var withoutVariations: [UInt32] { unicodeScalars.map(\.value).filter { !(0xfe00...0xfe0f).contains($0) } }
}
