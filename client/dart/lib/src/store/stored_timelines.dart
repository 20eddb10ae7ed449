import 'dart:convert';
import 'dart:math';

import '../chunks.dart';
import '../connection/client_state.dart';
import '../connection/core.dart';
import '../exception.dart';
import '../ids.dart';
import '../sha256.dart';
import '../views/disappearing.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'formats.dart';

const _prefix = 'timeline-';
const _maxSaved = 200;
const _checkedAtOnce = 50;
const _checkInterval = Duration(minutes: 5);

/// Each write makes a new one, so its identity tells whether a record has changed meanwhile.
final class _Version {
  _Version(TimelineRecord record)
    : offset = record.offset,
      count = record.messages.length,
      due = nextDue(record.messages);

  final int offset;
  final int count;
  int? due;
}

/// Owns the stored timelines. An open timeline keeps its record current.
///
/// The others are compared with the cluster, so that the device does not keep what
/// was removed there: on each connection, when a chat leaves the list, and every five minutes.
final class StoredTimelines {
  StoredTimelines(this._core) {
    if (_core.records.hasStore) _core.background.spawn('check stored timelines', _keepCurrent);
  }

  final Core _core;
  final _versions = <String, _Version>{};

  /// The conversation of each timeline that keeps its own record.
  final _claims = <Object, String>{};
  late final _disappearing = DueTimer(_core, _core.lifetime, _dropDisappeared);

  /// Leaves a record to a timeline, until [release].
  void claim(Object timeline, String conversation) => _claims[timeline] = conversation;

  void release(Object timeline) => _claims.remove(timeline);

  Future<TimelineRecord?> get(String conversation) =>
      _core.records.cached(_keyOf(conversation), decodeTimeline);

  void put(String conversation, List<Message> messages, {required bool more, required int offset}) {
    if (!_core.records.hasStore) return;
    final record = (
      conversation: conversation,
      messages: messages.sublist(max(messages.length - _maxSaved, 0)),
      more: more || messages.length > _maxSaved,
      offset: offset,
    );
    _core.records.cache(_keyOf(conversation), () => encodeTimeline(record));
    _versions[conversation] = _Version(record);
    _setTimer();
  }

  void delete(String conversation) {
    _core.records.cache(_keyOf(conversation), null);
    _versions.remove(conversation);
  }

  Future<void> _keepCurrent() async {
    final wake = Condition();
    var isDue = false;
    void checkSoon() {
      isDue = true;
      wake.notify();
    }

    _core.state.changes.listen(_core.lifetime, (state) {
      if (state is Connected) checkSoon();
    });
    _core.chats.listen(_core.lifetime, (change) {
      if (change.gone.isNotEmpty) checkSoon();
    });
    for (var isIndexed = false; ;) {
      isIndexed = isIndexed || await _core.background.attempt('list the store', _index) != null;
      if (!isDue) await wake.wait(_core.lifetime, timeout: _checkInterval);
      isDue = false;
      final closed = _versions.keys.toSet().difference(_claims.values.toSet());
      for (final some in closed.chunks(_checkedAtOnce)) {
        await _core.background.attempt('check stored timelines', () => _check(some));
      }
    }
  }

  Future<bool> _index() async {
    for (final key in await _core.records.keys(_prefix)) {
      if (_core.lifetime.isCancelled) break;
      if (await _core.records.cached(key, decodeTimeline) case final record?) {
        _versions[record.conversation] ??= _Version(record);
        _setTimer();
      }
    }
    return true;
  }

  Future<void> _check(List<String> conversations) async {
    for (final head in (await _core.call(GetUnread(conversations: conversations))).unreads) {
      await _core.background.attempt('refresh a stored timeline', () => _refresh(head));
    }
  }

  Future<void> _refresh(Unread head) async {
    final id = head.conversation;
    final version = _versions[id];
    if (version == null || head.error == null && version.offset == head.lastOffset) return;
    MessagePage? page;
    try {
      page = await _core.call(History(conversation: id, limit: max(version.count, 20)));
    } on QuorateException catch (error) {
      if (!error.isAccessLost || _core.link.ended != null) rethrow;
    }
    if (_versions[id] != version) return;
    if (page == null) return delete(id);
    put(id, page.messages.reversed.toList(), more: page.more, offset: page.lastOffset);
  }

  /// It needs no connection.
  void _dropDisappeared() {
    _versions.forEach((id, version) {
      if (version.due case final due? when due <= _core.serverMillis) {
        version.due = null;
        _core.background.spawn('drop disappeared messages', () async {
          final record = await get(id);
          if (record == null || _versions[id] != version) return;
          final kept = withoutDue(record.messages, _core.serverMillis);
          put(id, kept, more: record.more, offset: record.offset);
        });
      }
    });
    _setTimer();
  }

  void _setTimer() => _disappearing.set(earliest(_versions.values.map((version) => version.due)));

  String _keyOf(String conversation) => _prefix + hex(sha256(utf8.encode(conversation)));
}
