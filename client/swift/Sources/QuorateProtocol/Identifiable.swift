// What SwiftUI's lists show.

extension Message: Identifiable {}
extension Call: Identifiable {}
extension ConversationInfo: Identifiable {}

extension Chat: Identifiable {
  /// The conversation's id.
  public var id: String { conversation }
}

extension Person: Identifiable {
  /// The user's id.
  public var id: String { user }
}

extension Member: Identifiable {
  /// The user's id.
  public var id: String { user }
}
