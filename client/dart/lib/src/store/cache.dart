import 'dart:math';

import '../cancellation.dart';
import '../chunks.dart';
import '../connection/client_state.dart';
import '../connection/core.dart';
import '../exception.dart';
import '../views/catch_up.dart';
import '../views/open_views.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'formats.dart';
import 'stored_chats.dart';
import 'stored_timelines.dart';

const _checkedAtOnce = 50;
const _refreshedAtOnce = 8;
const _checkInterval = Duration(minutes: 5);

/// How long a loaded timeline may take to get an entry. It never gets one that the user cannot see.
const _entryMillis = 10000;

/// Keeps what the device has from the cluster current.
///
/// An open timeline saves itself. The other stored ones catch up when the chat list says that they
/// are behind. They are also compared with the cluster, so that the device does not keep what was
/// removed there: on each connection, when a chat leaves the list, and every five minutes.
final class Cache {
  Cache(this._core) {
    if (_core.records.hasStore) _core.background.spawn('check stored timelines', _keepCurrent);
  }

  final Core _core;
  late final views = OpenViews(_core);
  late final chats = StoredChats(_core);
  late final timelines = StoredTimelines(_core, chats, views);
  final _refreshing = <String, Future<void>>{};

  /// Waits until the open timelines of a conversation have an entry, and the stored one is about to.
  ///
  /// A command that had run before has the offset 0, which stands for the end of the log.
  Future<void> reach(String id, int offset, Cancellation cancel) async {
    bool haveAll(int offset) =>
        views.timelines.every((one) => one.conversation != id || one.offset >= offset);
    Future<void> waitForOpen() => views.until(
      () => haveAll(max(offset, 1)),
      cancel,
      isLive: () => haveAll(1),
      timeoutMillis: _entryMillis,
    );

    await waitForOpen();
    if (views.isSaving(id)) return;
    await _core.background.attempt('read the store', timelines.conversations);
    if (timelines.offsetOf(id) == null) return;
    await cancel.race(_refresh(id, offset == 0 ? null : offset));
    await waitForOpen(); // one may have opened meanwhile
  }

  Future<void> _keepCurrent() async {
    final wake = Condition();
    final behind = <String, int?>{};
    var isDue = false;
    _core.state.changes.listen(_core.lifetime, (state) {
      isDue |= state is Connected;
      if (isDue) wake.notify();
    });
    _core.chats.listen(_core.lifetime, (change) {
      isDue |= change.gone.isNotEmpty;
      behind.addAll({for (final chat in change.chats) chat.conversation: chat.lastOffset});
      wake.notify();
    });
    // It was left out while it was open, and may not have loaded or got the latest entries.
    views.closed.listen(_core.lifetime, (timeline) {
      final id = timeline.conversation;
      behind[id] = timeline.offset == 0 ? null : _core.link.seen[id];
      wake.notify();
    });
    await _core.background.attempt('read the store', timelines.conversations);
    for (var checked = steadyMillis(); ;) {
      _core.lifetime.throwIfCancelled();
      final left = _checkInterval - Duration(milliseconds: steadyMillis() - checked);
      if (isDue || left <= Duration.zero) {
        isDue = false;
        await _core.background.attempt('check stored timelines', _checkAll);
        checked = steadyMillis();
      } else if (behind.isNotEmpty) {
        final offsets = Map.of(behind);
        behind.clear();
        await _refreshAll(offsets);
      } else {
        await wake.wait(_core.lifetime, timeout: left);
      }
    }
  }

  Future<void> _checkAll() async {
    final closed = (await timelines.conversations())..removeWhere(views.isSaving);
    for (final some in closed.chunks(_checkedAtOnce)) {
      final heads = (await _core.call(GetUnread(conversations: some))).unreads;
      await _refreshAll({
        for (final Unread(conversation: id, :error, :lastOffset) in heads)
          if (error != null ||
              lastOffset != timelines.offsetOf(id) ||
              timelines.hasDroppedEarly(id))
            id: null,
      });
    }
  }

  Future<void> _refreshAll(Map<String, int?> offsets) async {
    for (final some in offsets.keys.chunks(_refreshedAtOnce)) {
      await Future.wait(some.map((id) => _refresh(id, offsets[id])));
    }
  }

  /// Catches a closed timeline up, unless it has the offset. A failure is reported.
  Future<void> _refresh(String id, int? offset) async {
    while (_refreshing.containsKey(id)) {
      await _refreshing[id];
    }
    final stored = timelines.offsetOf(id);
    if (stored == null || views.isSaving(id) || offset != null && stored >= offset) return;
    await (_refreshing[id] = _core.background.attempt('refresh a stored timeline', () async {
      try {
        final old = await timelines.get(id);
        if (old == null) return;
        final fresh = await catchUp(_core, id, old, _core.lifetime) ?? await _readAgain(id, old);
        if (timelines.offsetOf(id) == old.offset) timelines.put(id, fresh);
      } finally {
        _refreshing.remove(id)?.ignore();
      }
    }));
  }

  /// Returns null if the user has lost access.
  Future<TimelineRecord?> _readAgain(String id, TimelineRecord old) async {
    try {
      final query = History(
        conversation: id,
        limit: maxStoredMessages,
        withoutReplies: old.isPartial,
      );
      var page = await _core.call(query);
      final (messages, offset) = ([...page.messages], page.lastOffset);
      while (page.more && page.nextSeq > 0 && messages.length < old.messages.length) {
        page = await _core.call(query.copyWith(fromSeq: page.nextSeq));
        messages.addAll(page.messages);
      }
      return TimelineRecord(
        messages.reversed.toList(),
        more: page.more,
        offset: offset,
        isPartial: old.isPartial,
      );
    } on QuorateException catch (error) {
      if (!error.isAccessLost || _core.link.ended != null) rethrow;
      return null;
    }
  }
}
