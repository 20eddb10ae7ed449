/// How a request keeps its order among others.
public enum RequestOrder: Sendable, Hashable {
  /// It is a command with a number in the counter of the conversation with this id.
  case conversation(String)
  /// It is a command with a number in the user's counter.
  case user
  /// It has no order, and is safe to repeat.
  case free
  /// It has no number. The last one wins, so those of one queue go one at a time.
  case queue(String)
}

/// Any request of the protocol.
public protocol WireRequest: WireMessage {
  /// What the cluster responds with.
  associatedtype Output: WireMessage

  /// The name in the schema, such as "send_message".
  static var requestName: String { get }

  /// How it keeps its order.
  var requestOrder: RequestOrder { get }

  /// The request as a part of a frame.
  var requestOp: Request.Op { get }

  /// Returns the result, or nil if the response has another kind.
  static func output(of response: Response) -> Output?
}

/// A request that an app may send. The client sends the others itself.
public protocol ClientRequest: WireRequest {}

/// A request about one conversation.
public protocol ConversationRequest: ClientRequest {
  /// The conversation's id.
  var conversation: String { get set }
}
