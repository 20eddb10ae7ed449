import 'dart:collection';
import 'dart:math';

import '../cancellation.dart';
import '../client.dart';
import '../connection/subscription.dart';
import '../conversation.dart';
import '../exception.dart';
import '../ids.dart';
import '../store/stored_timelines.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'apply_entry.dart';
import 'disappearing.dart';
import 'history_reader.dart';
import 'live.dart';
import 'receipt_counts.dart';
import 'stream_reader.dart';
import 'timeline_state.dart';

export 'timeline_state.dart';

/// How many messages may arrive on top of those that were loaded, before the oldest are dropped.
const _maxGrowth = 1000;

/// How long a subscription must last for the backoff between subscriptions to start again.
const _steadyMillis = 1000;

const _noSuchMessage = QuorateException(Code.notFound, 'the timeline has no such message');

TimelineState _stopped(TimelineState state, QuorateException? error) => TimelineState(
  messages: state.messages,
  more: state.more,
  moreNewer: state.moreNewer,
  loaded: state.loaded,
  receipts: state.receipts,
  error: error ?? state.error,
);

/// The messages of a conversation as they are now, with edits, recalls, reactions and streamed
/// text.
final class Timeline extends Live<TimelineState> {
  /// Opens a timeline at its end, or [at] a message.
  ///
  /// If there is no such message, that is reported to [Client.errors] and it opens
  /// at the end. With [thread] it shows only the replies to the message with that
  /// id, and is not stored. [withoutReplies] leaves out the replies of all threads.
  Timeline(
    this.conversation, {
    int pageSize = 50,
    String thread = '',
    bool withoutReplies = false,
    TimelineTarget? at,
  }) : _pageSize = checkPageSize(pageSize, maxPage),
       _history = HistoryReader(conversation, pageSize, thread, withoutReplies),
       _stored = thread.isEmpty ? conversation.client.storedTimelines : null,
       _target = at,
       super(conversation.client, const TimelineState(), stopped: _stopped) {
    _streams = StreamReader(core, conversation.id, scope, _publish);
    _receipts = ReceiptCounts(core, conversation.id, scope, _publish);
    spawn('follow the conversation', _run);
  }

  /// The conversation that it shows.
  final Conversation conversation;

  final int _pageSize;
  final HistoryReader _history;
  final StoredTimelines? _stored;
  late final StreamReader _streams;
  late final ReceiptCounts _receipts;
  late final _disappearing = DueTimer(core, scope, _saveAndPublish);

  /// Is held during each read of a page and each entry, so that no page misses an entry.
  final _mutex = Mutex();
  final _published = Condition();
  List<Message> _messages = const [];
  bool _more = false;
  int? _newerFrom;
  QuorateException? _error;

  /// The messages reflect the log at least up to here. Null: they are not loaded.
  int? _position;
  late int _capacity = _pageSize + _maxGrowth;

  /// Where the next load opens.
  TimelineTarget? _target;
  Cancellation? _jump;
  Future<void>? _loadingOlder;
  Future<void>? _loadingNewer;

  /// Adds a page of older messages, unless one is on its way or the state is not loaded.
  Future<void> loadOlder() async {
    if (_position == null || !_more) return;
    await (_loadingOlder ??= unlessClosed(
      _mutex.run(_readOlder),
    ).whenComplete(() => _loadingOlder = null));
  }

  /// Adds a page of newer messages. After the last page, new messages are added as they arrive.
  Future<void> loadNewer() async {
    if (_position == null || _newerFrom == null) return;
    await (_loadingNewer ??= unlessClosed(
      _mutex.run(_readNewer),
    ).whenComplete(() => _loadingNewer = null));
  }

  /// Makes a message part of the state, and returns it.
  ///
  /// Unless it is there already, a page on each side of it replaces the messages.
  /// An unknown id fails with [Code.notFound]. The result is null if there are no
  /// messages, or if a later jump or a close has overtaken this one.
  Future<Message?> jumpTo(TimelineTarget target) {
    final held = state.find(target);
    return _runJump(held, (jump) async {
      if (held != null) return held;
      final seq = await _seqOf(target, jump) ?? (throw _noSuchMessage);
      await _replace(jump, () => _history.around(seq, jump));
      return _messages.where((message) => message.seq >= seq).firstOrNull ?? _messages.lastOrNull;
    });
  }

  /// Shows the newest messages, without loading those in between.
  Future<void> jumpToLatest() => _runJump(null, (jump) async {
    if (_newerFrom != null) await _replace(jump, () => _history.before(null, jump, strong: true));
    return null;
  });

  /// Overtakes earlier jumps, and the place at which the timeline was to open.
  Future<Message?> _runJump(Message? held, Future<Message?> Function(Cancellation) work) async {
    // A message from the store must still be there after the load.
    if (_position == null) _target = held == null ? null : TimelineTarget.seq(held.seq);
    _jump?.cancel();
    final jump = _jump = scope.child();
    try {
      return await work(jump);
    } on Exception {
      if (jump.isCancelled) return null;
      rethrow;
    } finally {
      jump.cancel();
    }
  }

  Future<int?> _seqOf(TimelineTarget target, Cancellation cancel) async {
    if (target.seq case final seq?) return max(seq, 1);
    try {
      return await _history.seqOf(target.id!, cancel);
    } on QuorateException catch (error) {
      if (error.code != Code.invalid || cancel.isCancelled) rethrow;
      return null; // the id may come from a damaged link
    }
  }

  Future<void> _replace(Cancellation jump, Future<Span> Function() read) async {
    while (_position == null && _error == null) {
      await _published.wait(jump);
    }
    await _mutex.run(() async {
      if (_error case final error?) throw error;
      final span = await read();
      jump.throwIfCancelled();
      _more = span.more;
      _newerFrom = span.newerFrom;
      _showRead(span.messages, span.messages);
    });
  }

  Future<void> _readOlder() async {
    final position = _position;
    if (position == null || !_more) return;
    final first = _messages.firstOrNull?.seq ?? _newerFrom;
    final page = await _history.before(first, scope);
    final older = page.messages
        .where((message) => first != null || message.offset <= position)
        .toList();
    _more = page.more;
    _showRead([...older, ..._messages], older);
  }

  Future<void> _readNewer() async {
    final from = _newerFrom;
    if (from == null) return;
    final page = await _history.from(from, scope);
    _newerFrom = page.newerFrom;
    _showRead([..._messages, ...page.messages], page.messages);
  }

  void _showRead(List<Message> all, List<Message> added) {
    _capacity = all.length + _maxGrowth;
    _messages = all;
    _saveAndPublish();
    _receipts.refresh(added);
  }

  Future<void> _run() async {
    try {
      await _restore();
      for (var round = 1; ; round++) {
        final began = nowMillis();
        await _loadAndFollow();
        if (nowMillis() - began >= _steadyMillis) round = 1;
        await pause(backoff(round), scope);
      }
    } on QuorateException catch (error) {
      _error = error;
      _publish();
    } finally {
      _stored?.release(this);
    }
  }

  Future<void> _restore() async {
    final saved = await (_stored?..claim(this, conversation.id))?.get(conversation.id);
    if (saved == null) return;
    final messages = saved.messages.where(_history.selects).toList();
    if (_target case final target?) {
      if (TimelineState(messages: messages, more: saved.more).find(target) == null) return;
    }
    _messages = messages;
    _more = saved.more;
    _publish();
  }

  /// Returns when the messages must be read again, which also tells whether the user still may.
  Future<void> _loadAndFollow() async {
    try {
      await (_error == null ? _load() : _loadAfterJoin());
      await _follow();
    } on QuorateException catch (error) {
      if (core.link.ended != null || !(error.isAccessLost || error.code == Code.startOver)) rethrow;
      if (error.isAccessLost) await _mutex.run(() async => _loseAccess(error));
    }
  }

  void _loseAccess(QuorateException error) {
    _error = error;
    _messages = const [];
    _more = false;
    _position = _newerFrom = null;
    _stored?.delete(conversation.id);
    _publish();
  }

  Future<void> _load() => _mutex.run(() async {
    Span span;
    TimelineTarget? target;
    do {
      target = _target;
      final seq = target == null ? null : await _seqOf(target, scope);
      if (target != null && seq == null) core.background.errors.emit(_noSuchMessage);
      span = await (seq == null ? _readHeld() : _history.around(seq, scope));
    } while (target != _target);
    if (target != null) _capacity = span.messages.length + _maxGrowth;
    _target = _error = null;
    _messages = span.messages;
    _more = span.more;
    _newerFrom = span.newerFrom;
    _position = span.offset;
    _receipts.invalidate();
    _saveAndPublish();
  });

  /// Reads the last page, and as many more as it takes to replace the messages that were loaded
  /// before.
  Future<Span> _readHeld() async {
    final held = _position == null ? const <Message>[] : _messages;
    final oldest = held.firstOrNull?.seq ?? double.infinity;
    final span = await _history.before(
      _newerFrom,
      scope,
      strong: true,
      limit: held.length.clamp(_pageSize, maxPage),
      enough: (read) =>
          read.length >= _capacity || read.length >= _pageSize && read.last.seq <= oldest,
    );
    final needed = [
      for (final (index, message) in span.messages.indexed)
        if (span.messages.length - index <= _pageSize || message.seq >= oldest) message,
    ];
    final more = span.more || needed.length < span.messages.length;
    return (messages: needed, more: more, newerFrom: span.newerFrom, offset: span.offset);
  }

  /// Subscribes to the user's log before it reads, so that no join falls between the two.
  Future<void> _loadAfterJoin() async {
    final log = await core.subscriptions.open('', null, scope);
    try {
      await _load();
    } on QuorateException catch (error) {
      if (!error.isAccessLost) rethrow;
      final joinable = communityOf(conversation.id) ?? conversation.id;
      while ((await log.next(cancel: scope)).joined?.conversation != joinable) {}
      await _load();
    } finally {
      log.close();
    }
  }

  Future<void> _follow() async {
    Feed? log;
    try {
      final feed = log = await core.subscriptions.open(conversation.id, _position, scope);
      // Receipts are pushed only while a node serves the subscription.
      var missedUpto = 0;
      void onServed() {
        missedUpto = feed.buffer.last;
        _receipts.refresh(_messages);
      }

      feed.onServed = onServed..call();
      for (;;) {
        final entry = await feed.next(cancel: scope);
        if (_changesAccess(entry)) return;
        if (entry.offset <= (_position ?? 0)) continue;
        if (!await _mutex.run(() async => _apply(entry))) {
          await _load();
          _receipts.refresh(_messages);
        }
        if (entry.offset <= missedUpto) _receipts.refresh([?entry.message]);
      }
    } on QuorateException catch (error) {
      if (error.code != Code.notMember) rethrow;
    } finally {
      log?.close();
    }
  }

  bool _changesAccess(LogEntry entry) =>
      entry.policyChanged != null ||
      ((entry.membersAdded ?? entry.membersRemoved)?.users.contains(core.user) ?? false);

  /// Returns false if the entry has rewritten messages, which must be read again.
  bool _apply(LogEntry entry) {
    final first = _messages.firstOrNull?.seq;
    if (entry.rewritten case final range? when !_more || range.uptoSeq >= (first ?? 0)) {
      return false;
    }
    _position = entry.offset;
    if (entry.message case final message? when _newerFrom != null || !_history.selects(message)) {
      return true;
    }
    final trimmed = entry.trimmed?.uptoSeq;
    if (entry.cleared != null || trimmed != null && first != null && trimmed + 1 >= first) {
      _more = false;
    }
    _messages = applyEntry(_messages, entry, core.user);
    if (_messages.length > _capacity) {
      _messages = _messages.sublist(_messages.length - _capacity);
      _more = true;
    }
    _saveAndPublish();
    return true;
  }

  void _saveAndPublish() {
    _publish();
    final position = _position;
    if (position == null || scope.isCancelled) return;
    if (_newerFrom == null) {
      _stored
        ?..claim(this, conversation.id)
        ..put(conversation.id, _messages, more: _more, offset: position);
      return;
    }
    // The store keeps the newest messages. Away from them, its record is checked like that of a
    // closed timeline.
    _stored?.release(this);
    // An empty list cannot be scrolled to load more.
    if (_messages.isEmpty) spawn('load newer messages', loadNewer);
  }

  void _publish() {
    if (scope.isCancelled) return;
    _messages = _streams.extend(withoutDue(_messages, core.serverMillis));
    _receipts.dropBefore(_messages.firstOrNull?.seq);
    _disappearing.set(nextDue(_messages));
    show(
      TimelineState(
        messages: UnmodifiableListView(_messages),
        more: _more,
        moreNewer: _newerFrom != null,
        loaded: _position != null,
        receipts: _receipts.counts,
        error: _error,
      ),
    );
    _published.notify();
  }
}
