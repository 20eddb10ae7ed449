import '../exception.dart';
import '../wire/message.dart';

/// What a timeline shows.
final class TimelineState {
  /// Creates a state.
  const TimelineState({
    this.messages = const [],
    this.more = false,
    this.moreNewer = false,
    this.loaded = false,
    this.receipts = const {},
    this.error,
  });

  /// Messages without gaps, oldest first.
  final List<Message> messages;

  /// Whether `loadOlder` may find more.
  final bool more;

  /// Whether `loadNewer` has anything to load. While it has, new messages are not added.
  final bool moreNewer;

  /// Whether the messages were read from the cluster, and not only from the store.
  final bool loaded;

  /// The readers of the user's own messages that ask for receipts, by message id.
  final Map<String, Receipt> receipts;

  /// Why it is not kept current.
  ///
  /// If the user has lost access, it is empty, and resumes when they join again.
  final QuorateException? error;

  /// Returns the message that a target stands for, if it is among the [messages].
  Message? find(TimelineTarget target) {
    final TimelineTarget(:id, :seq) = target;
    if (seq == null) return messages.where((message) => message.id == id).firstOrNull;
    if (messages.isEmpty || more && seq < messages.first.seq) return null;
    return messages.where((message) => message.seq >= seq).firstOrNull ??
        (moreNewer ? null : messages.last);
  }
}

/// Where a timeline opens, or jumps to.
final class TimelineTarget {
  /// The message with an id.
  const TimelineTarget.id(String this.id) : seq = null;

  /// The first message at or after a sequence number, or else the last one.
  const TimelineTarget.seq(int this.seq) : id = null;

  /// The message's id, unless there is a [seq].
  final String? id;

  /// The sequence number, unless there is an [id].
  final int? seq;
}
