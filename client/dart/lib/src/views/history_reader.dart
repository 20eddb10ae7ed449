import '../cancellation.dart';
import '../conversation.dart';
import '../wire/message.dart';

/// The most messages that a page of history may have.
const maxPage = 1000;

/// Consecutive messages, oldest first, which reflect the log at least up to the offset.
///
/// With `more`, there may be older ones. Newer ones begin at `newerFrom`, unless that is null.
typedef Span = ({List<Message> messages, bool more, int? newerFrom, int offset});

/// Reads the history of a conversation or of one thread.
final class HistoryReader {
  HistoryReader(this._conversation, this._pageSize, this._thread, this._withoutReplies);

  final Conversation _conversation;
  final int _pageSize;
  final String _thread;
  final bool _withoutReplies;

  bool get selectsAll => _thread.isEmpty && !_withoutReplies;

  bool selects(Message message) => selectsAll || message.thread == _thread;

  /// Reads back from before a sequence number, or from the end, until it has [enough] (newest
  /// first).
  Future<Span> before(
    int? seq,
    Cancellation cancel, {
    bool strong = false,
    int? limit,
    bool Function(List<Message>)? enough,
  }) async {
    if (seq != null && seq <= 1) {
      return (messages: <Message>[], more: false, newerFrom: seq, offset: 0);
    }
    final query = History(fromSeq: (seq ?? 1) - 1, limit: limit ?? _pageSize);
    final page = await _read(query, strong, cancel, enough);
    return (
      messages: page.messages.reversed.toList(),
      more: page.more,
      newerFrom: seq,
      offset: page.lastOffset,
    );
  }

  /// Reads a page from a sequence number on.
  Future<Span> from(int seq, Cancellation cancel, {bool strong = false}) async {
    final query = History(fromSeq: seq, oldestFirst: true, limit: _pageSize);
    final page = await _read(query, strong, cancel, null);
    return (
      messages: page.messages,
      more: seq > 1,
      newerFrom: page.more ? page.nextSeq : null,
      offset: page.lastOffset,
    );
  }

  /// Reads a page from a sequence number on, and the page before it.
  Future<Span> around(int seq, Cancellation cancel) async {
    final newer = await from(seq, cancel, strong: true);
    final older = await before(seq, cancel);
    return (
      messages: [...older.messages, ...newer.messages],
      more: older.more,
      newerFrom: newer.newerFrom,
      offset: newer.offset,
    );
  }

  /// Returns a message's sequence number, if it is selected.
  ///
  /// A root stands for replies that are left out.
  Future<int?> seqOf(String id, Cancellation cancel) async {
    Future<Message?> get(String id) async =>
        (await _conversation.call(GetMessages(ids: [id]), cancel: cancel)).messages.firstOrNull;

    final found = await get(id);
    if (found == null || selects(found)) return found?.seq;
    return _withoutReplies ? (await get(found.thread))?.seq : null;
  }

  /// A filter can leave pages empty, so by default it reads until it has a message.
  ///
  /// The result has the offset of the first page.
  Future<MessagePage> _read(
    History range,
    bool strong,
    Cancellation cancel,
    bool Function(List<Message>)? enough,
  ) async {
    final query = range.copyWith(thread: _thread, withoutReplies: _withoutReplies);
    var page = await _conversation.history(query: query, strong: strong, cancel: cancel);
    final (messages, offset) = ([...page.messages], page.lastOffset);
    while (page.more && page.nextSeq > 0 && !(enough?.call(messages) ?? messages.isNotEmpty)) {
      page = await _conversation.history(
        query: query.copyWith(fromSeq: page.nextSeq),
        cancel: cancel,
      );
      messages.addAll(page.messages);
    }
    return page.copyWith(messages: messages, lastOffset: offset);
  }
}
