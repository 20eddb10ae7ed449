import 'dart:convert';
import 'dart:math';
import 'dart:typed_data';

import '../connection/core.dart';
import '../exception.dart';
import '../ids.dart';
import '../log.dart';
import '../sha256.dart';
import '../views/disappearing.dart';
import '../views/open_views.dart';
import '../wire/message.dart';
import 'formats.dart';
import 'records.dart';
import 'stored_chats.dart';

const _headPrefix = 'head-';
const _pagePrefix = 'page-';

/// Earlier versions kept a timeline in one record. That is read as a page with an empty id.
const _wholePrefix = 'timeline-';

const _seqsInPage = 16;
const _minStoredMessages = 200;

/// Old messages go a page at a time, so that a new one does not rewrite the oldest page too.
const maxStoredMessages = _minStoredMessages + _seqsInPage - 1;

/// Bounds what a start reads, and what each connection compares with the cluster.
const _maxTimelines = 500;

/// Keeps the newest messages of the conversations that were opened, within the cache's budget.
///
/// A timeline is a small head and immutable pages, which are named by their content. A save writes
/// the new pages, then the head, and then deletes the old pages. So a new message costs one page,
/// and a crash leaves the old version or the new one. A start reads only the heads.
final class StoredTimelines {
  StoredTimelines(this._core, this._chats, this._views) : _records = _core.records {
    _records.makeRoom = () => _exclusive(() async => await _evict() || await _chats.evict());
    _chats.onSaved = _fit;
  }

  final Core _core;
  final Records _records;
  final StoredChats _chats;
  final OpenViews _views;
  final _heads = <String, TimelineHead>{};

  /// What waits to be saved. Null deletes a timeline.
  final _dirty = <String, TimelineRecord?>{};

  /// The order in which conversations were opened. It counts, because the device's clock can jump.
  final _opened = <String, int>{};
  int _lastOpened = 0;
  bool _isIndexed = false;
  late final _disappearing = DueTimer(_core, _core.lifetime, () => _records.later(_dropDue));

  Future<Set<String>> conversations() => _exclusive(() async => {..._heads.keys, ..._dirty.keys});

  /// Returns how far a timeline reflects its log, if it is stored. Call [conversations] first.
  int? offsetOf(String id) => _dirty.containsKey(id) ? _dirty[id]?.offset : _heads[id]?.offset;

  /// Whether a wrong clock has deleted messages whose time is not over.
  bool hasDroppedEarly(String id) => (_heads[id]?.droppedMillis ?? 0) > _core.serverMillis;

  Future<TimelineRecord?> get(String id) => _exclusive(() => _read(id));

  /// Like [get], and makes the timeline the last to be evicted. A failure is reported.
  Future<TimelineRecord?> open(String id) => _core.background.attempt<TimelineRecord?>(
    'read the store',
    () => _exclusive(() async {
      final record = await _read(id);
      if (!_records.hasStore || _opened[id] == _lastOpened) return record;
      _opened[id] = ++_lastOpened;
      if (record != null && !_dirty.containsKey(id)) put(id, record);
      return record;
    }),
  );

  /// Saves a timeline soon. Null deletes it.
  void put(String id, TimelineRecord? record) {
    if (!_records.hasStore) return;
    _dirty[id] = record;
    _records.later(_saveDirty);
  }

  Future<T> _exclusive<T>(Future<T> Function() work) => _records.exclusive(() async {
    await _index();
    return work();
  });

  Future<void> _index() async {
    if (_isIndexed) return;
    final keys = (await _records.keys('')).toSet();
    for (final key in keys) {
      if (key.startsWith(_headPrefix)) {
        if (await _records.cached(key, decodeHead) case final head?) _note(head);
      } else if (key.startsWith(_wholePrefix) &&
          !keys.contains(key.replaceFirst(_wholePrefix, _headPrefix))) {
        await _core.background.attempt('write to the store', () => _adopt(key));
      }
    }
    _isIndexed = true;
    _setTimer();
    // A crash leaves pages that no head names.
    for (final key in keys.difference(_heads.values.expand(_pageKeys).toSet())) {
      if (key.startsWith(_pagePrefix) || key.startsWith(_wholePrefix)) await _records.discard(key);
    }
  }

  /// Gives a head to the record of an earlier version.
  Future<void> _adopt(String key) async {
    final head = await _records.cached(key, decodeWholeTimeline);
    if (head == null) return;
    _note(head);
    await _records.putCached(_headKey(head.conversation), encodeHead(head));
  }

  void _note(TimelineHead head) {
    _heads[head.conversation] = head;
    _opened[head.conversation] = head.opened;
    _lastOpened = max(_lastOpened, max(head.opened, 1));
  }

  Future<TimelineRecord?> _read(String id) async {
    final head = _heads[id];
    if (head == null || _dirty.containsKey(id)) return _dirty[id];
    final messages = <Message>[];
    for (final key in _pageKeys(head)) {
      final page = await _records.cached(key, decodePage);
      if (page == null) {
        await _delete(id);
        return null;
      }
      messages.addAll(page);
    }
    return TimelineRecord(
      messages,
      more: head.more,
      offset: head.offset,
      isPartial: head.isPartial,
      droppedMillis: head.droppedMillis,
    );
  }

  Future<void> _saveDirty() async {
    await _index();
    for (final MapEntry(key: id, value: record) in Map.of(_dirty).entries) {
      await _core.background.attempt(
        'write to the store',
        () => record == null ? _delete(id) : _save(id, record),
      );
      if (_dirty[id] == record) _dirty.remove(id);
    }
    _setTimer();
  }

  Future<void> _save(String id, TimelineRecord record) async {
    final (head, pages) = _layOut(id, record);
    if (!await _fit(head)) return _delete(id);
    final old = _heads[id];
    if (old != null && hex(encodeHead(old)) == hex(encodeHead(head))) return;
    final (before, after) = ({if (old != null) ..._pageKeys(old)}, _pageKeys(head));
    try {
      for (final (index, key) in after.indexed) {
        if (!before.contains(key)) await _records.putCached(key, pages[index]);
      }
      await _records.putCached(_headKey(id), encodeHead(head));
    } on QuorateException {
      await Future.forEach(after.difference(before), _records.discard);
      rethrow;
    }
    _heads[id] = head;
    await Future.forEach(before.difference(after), _records.discard);
  }

  (TimelineHead, List<Uint8List>) _layOut(String id, TimelineRecord record) {
    int pageOf(Message message) => message.seq ~/ _seqsInPage;
    final now = _core.serverMillis;
    final live = withoutDue(record.messages, now);
    final first = live.isEmpty ? 0 : pageOf(live[max(live.length - _minStoredMessages, 0)]);
    final kept = live.where((message) => pageOf(message) >= first).toList();
    final groups = <int, List<Message>>{};
    for (final message in kept) {
      (groups[pageOf(message)] ??= []).add(message);
    }
    final pages = groups.values.map(encodePage).toList();
    final head = (
      conversation: id,
      pages: [for (final page in pages) hex(sha256(page).sublist(0, 8))],
      more: record.more || kept.length < live.length,
      offset: record.offset,
      isPartial: record.isPartial,
      opened: _opened[id] ?? 0,
      bytes: pages.fold(2 * recordOverhead, (sum, page) => sum + page.length + recordOverhead),
      dueMillis: nextDue(kept) ?? 0,
      droppedMillis: record.messages
          .where((message) => isDue(message, now))
          .fold(record.droppedMillis, (last, message) => max(last, message.disappearsMillis)),
    );
    return (head, pages);
  }

  /// Evicts until the cache fits, with a new [head]. Returns false if that is the one to go.
  Future<bool> _fit([TimelineHead? head]) async {
    final room = _core.options.cacheBytes - await _chats.bytes() - (head?.bytes ?? 0);
    if (room < 0) return false;
    final others = _heads.values.where((other) => other.conversation != head?.conversation);
    final most = _maxTimelines - (head == null ? 0 : 1);
    while (others.length > most || others.fold(0, (sum, one) => sum + one.bytes) > room) {
      if (!await _evict(below: head?.conversation)) return false;
    }
    return true;
  }

  /// The lowest is evicted first.
  int _rank(String id) => (_opened[id] ?? 0) + (_views.isSaving(id) ? _lastOpened : 0);

  Future<bool> _evict({String? below}) async {
    final ids = _heads.keys.where(
      (id) => below == null || id != below && _rank(id) <= _rank(below),
    );
    if (ids.isEmpty) return false;
    final id = ids.reduce((a, b) => _rank(b) < _rank(a) ? b : a);
    _core.background.log(ClientLogLevel.debug, 'cache.evict', {
      'conversation': id,
      'bytes': _heads[id]!.bytes,
    });
    await _delete(id);
    return true;
  }

  Future<void> _delete(String id) async {
    final head = _heads.remove(id);
    if (head != null) await Future.forEach([_headKey(id), ..._pageKeys(head)], _records.discard);
  }

  /// It needs no connection.
  Future<void> _dropDue() async {
    for (final TimelineHead(conversation: id, :dueMillis) in _heads.values.toList()) {
      if (dueMillis == 0 || dueMillis > _core.serverMillis) continue;
      try {
        final record = await _read(id);
        await (record == null ? _delete(id) : _save(id, record));
      } on QuorateException catch (error) {
        _core.background.errors.emit(error);
        await _delete(id); // a full disk must not keep them
      }
    }
    _setTimer();
  }

  void _setTimer() => _disappearing.set(
    earliest(_heads.values.map((head) => head.dueMillis).where((millis) => millis > 0)),
  );
}

String _hashOf(String conversation) => hex(sha256(utf8.encode(conversation)));

String _headKey(String conversation) => _headPrefix + _hashOf(conversation);

Set<String> _pageKeys(TimelineHead head) {
  final hash = _hashOf(head.conversation);
  return {for (final id in head.pages) id.isEmpty ? _wholePrefix + hash : '$_pagePrefix$hash-$id'};
}
