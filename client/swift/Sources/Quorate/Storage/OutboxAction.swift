/// A request that the outbox can keep: a read mark, a reaction, an edit, a deletion or a chat's settings.
///
/// It can be repeated, and means the same when it runs late. `ClearHistory` would then delete messages that the user has
/// not seen. Do not add conformances.
public protocol OutboxAction: ClientRequest where Output == Done {}

extension MoveCursor: OutboxAction {}
extension React: OutboxAction {}
extension EditMessage: OutboxAction {}
extension RecallMessage: OutboxAction {}
extension HideMessages: OutboxAction {}
extension SetChats: OutboxAction {}
extension SetNotify: OutboxAction {}
extension ArchiveChats: OutboxAction {}

extension ActionRecord {
  /// The request and the conversations that it changes, or nil if it is no action.
  var content: (action: any OutboxAction, targets: [String])? {
    switch request.op {
    case .moveCursor(let action): (action, [action.conversation])
    case .react(let action): (action, [action.conversation])
    case .editMessage(let action): (action, [action.conversation])
    case .recallMessage(let action): (action, [action.conversation])
    case .hideMessages(let action): (action, [action.conversation])
    case .setChats(let action): (action, action.conversations)
    case .setNotify(let action): (action, action.conversations)
    case .archiveChats(let action): (action, action.conversations)
    default: nil
    }
  }

  /// The conversation whose log gets an entry for it.
  var log: String? { if case .conversation(let id) = content?.action.requestOrder { id } else { nil } }

  /// Whether that log has it by an offset.
  func isLogged(by offset: UInt64) -> Bool { done.map { $0.offset > 0 && $0.offset <= offset } ?? false }
}
