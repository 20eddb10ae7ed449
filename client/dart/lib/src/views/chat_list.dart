import 'dart:math';

import '../cancellation.dart';
import '../client.dart';
import '../connection/client_state.dart';
import '../exception.dart';
import '../store/outbox.dart';
import '../store/overlay.dart';
import '../store/stored_chats.dart';
import '../wire/message.dart';
import 'chat_order.dart';
import 'disappearing.dart';
import 'live.dart';
import 'previews.dart';

const _maxPage = 100;

/// What a [ChatList] shows.
final class ChatListState {
  /// Creates a state.
  const ChatListState({
    this.chats = const [],
    this.totals = const Totals(),
    this.more = false,
    this.current = false,
    this.error,
  });

  /// The top of the list, without gaps.
  final List<Chat> chats;

  /// The unread messages of all chats, including those that are not loaded.
  final Totals totals;

  /// Whether [ChatList.loadMore] has anything to load.
  final bool more;

  /// False while the list is not loaded or comes from the store, and while the client has no node.
  final bool current;

  /// Why the list is no longer kept current.
  final QuorateException? error;
}

ChatListState _stale(ChatListState state, QuorateException? error) => ChatListState(
  chats: state.chats,
  totals: state.totals,
  more: state.more,
  error: error ?? state.error,
);

/// What is known since the cluster last reset the list.
final class _Listing {
  _Listing(this.next, this.last, {required this.more});

  /// Null marks a chat that is gone, so that an older page does not bring it back.
  final chats = <String, Chat?>{};

  /// Where the next page begins. A stored list does not know, and pages from the top.
  String next;

  /// The list has no gaps up to this chat, as it was then.
  Chat? last;
  bool more;
  Totals totals = const Totals();
  String cursor = '';
  bool isRefilling = true;
  bool isCurrent = true;
  Future<void>? loading;

  /// A chat beyond the loaded pages waits for those before it.
  bool covers(Chat chat) => !more || last == null || compareChats(chat, last!) <= 0;

  Iterable<Chat> get top => chats.values.nonNulls.where(covers);
}

/// The user's chats, in order and current.
final class ChatList extends Live<ChatListState> {
  /// Opens the list. A page has up to 100 chats.
  ///
  /// With a store and [prefetch], the newest page of up to 20 unread chats is stored while the app
  /// is in the foreground, so that they can be read offline. That marks nothing as read.
  ChatList(Client client, {int pageSize = 50, bool prefetch = true})
    : _client = client,
      _prefetch = prefetch,
      _pageSize = checkPageSize(pageSize, _maxPage),
      super(client, const ChatListState(), stopped: _stale) {
    client.cache.views.setList(this, (chats: const [], isCurrent: false, prefetch: prefetch));
    scope.onCancel((_) => client.cache.views.remove(this));
    spawn('watch chats', () => _watch(client.chatListSizes));
  }

  final Client _client;
  final int _pageSize;
  final bool _prefetch;
  late final _previews = Previews(_client, _publish);
  late final _disappearing = DueTimer(core, scope, _saveAndPublish);

  /// As the cluster has it: without the user's actions, and with previews whose time is over.
  ChatsRecord? _record;
  _Listing? _listing;

  /// When the list was last saved, by the cluster's clock. The store lacks the previews due by then.
  int _savedMillis = 0;

  /// Whether the first event continues the stored list, unless it is a reset.
  bool _isResuming = false;
  late int _wanted = _pageSize;
  QuorateException? _error;

  /// Adds the next page, unless one is on its way or the list has not come from the cluster yet.
  ///
  /// If the cluster resets the list meanwhile, the page comes with a later state.
  Future<void> loadMore() async {
    final list = _listing;
    if (list == null || !list.more) return;
    _wanted = max(_wanted, list.top.length + 1);
    await unlessClosed(_loadPage(list));
  }

  Future<void> _loadPage(_Listing list) =>
      list.loading ??= _readPage(list).whenComplete(() => list.loading = null);

  Future<void> _readPage(_Listing list) async {
    for (final before = list.last; list.more && list.last == before;) {
      final page = await core.call(
        ListChats(after: list.next, limit: _pageSize),
        cancel: scope,
      );
      for (final chat in page.chats) {
        list.chats.putIfAbsent(chat.conversation, () => chat); // events are newer than pages
      }
      if (page.chats.lastOrNull case final last? when before == null || !list.covers(last)) {
        list.last = last;
      }
      list
        ..next = page.next
        ..more = page.next.isNotEmpty;
    }
    _showListing(list);
  }

  Future<void> _watch(List<int> pageSizes) async {
    await _client.outbox.loading;
    final saved = _record = await _client.cache.chats.get();
    scope.throwIfCancelled();
    if (saved != null) _saveAndPublish();
    core.chats.listen(scope, _take);
    _client.actions.changes.listen(scope, (_) => _publish());
    _client.outbox.changes.listen(scope, (_) => _publish());
    core.state.changes.listen(scope, (connection) {
      if (connection is! Disconnected) return;
      _listing?.isCurrent = false;
      if (state.current) _publish();
    });
    pageSizes.add(_pageSize);
    scope.onCancel((_) {
      pageSizes.remove(_pageSize);
      if (pageSizes.isNotEmpty) return;
      core.background.spawn('stop watching chats', () => core.call(const WatchChats(stop: true)));
    });
    try {
      // Every list gets the reset, so its page must fill the longest.
      final watch = WatchChats(limit: pageSizes.reduce(max));
      final resumed = saved == null || saved.cursor.isEmpty || saved.chats.isEmpty
          ? null
          : core.resumeChats(watch, saved.chats, saved.cursor);
      _isResuming = resumed != null;
      await (resumed ?? core.call(watch));
    } on QuorateException catch (error) {
      _error = error;
      _publish();
    }
  }

  void _take(ChatsChanged change) {
    final old = _listing;
    if (change.reset) {
      _listing = _Listing(change.next, change.chats.lastOrNull, more: change.next.isNotEmpty);
    } else if (_record case final saved? when old == null && _isResuming) {
      _listing = _Listing('', saved.chats.last, more: saved.more)
        ..chats.addAll({for (final chat in saved.chats) chat.conversation: chat})
        ..totals = saved.totals;
    }
    final list = _listing;
    if (list == null) return; // the event belongs to an earlier watch
    _error = null;
    // A resumed watch begins without a reset.
    list
      ..isCurrent = true
      ..cursor = change.cursor
      ..chats.addAll({for (final chat in change.chats) chat.conversation: chat})
      ..chats.addAll({for (final id in change.gone) id: null})
      ..totals = change.totals ?? list.totals;
    list == old ? _showListing(list) : spawn('reload the chat list', () => _refill(list));
  }

  /// Reads as far as the list went before a reset, so that it does not shrink under the reader.
  Future<void> _refill(_Listing list) async {
    final shown = _record?.chats ?? const <Chat>[];
    bool isShort() =>
        list.top.length < _wanted ||
        shown.isNotEmpty &&
            !list.covers(shown.last) &&
            list.top.length < shown.length + maxStoredChats;
    try {
      while (list == _listing && list.more && isShort()) {
        await _loadPage(list);
      }
    } finally {
      _showListing(list..isRefilling = false);
    }
  }

  void _showListing(_Listing list) {
    if (list != _listing || list.isRefilling) return;
    _record = (
      chats: list.top.toList()..sort(compareChats),
      totals: list.totals,
      more: list.more,
      cursor: list.cursor,
    );
    _saveAndPublish();
  }

  void _saveAndPublish() {
    _savedMillis = core.serverMillis;
    if (!scope.isCancelled) _client.cache.chats.put(_record!);
    _publish();
  }

  void _publish() {
    if (scope.isCancelled) return;
    final (list, now, views) = (_listing, core.serverMillis, _client.cache.views);
    final isCurrent = _error == null && list != null && list.isCurrent && !list.isRefilling;
    final live = [...?_record?.chats.map((chat) => withoutDuePreview(chat, now))];
    // A preview that fell due after the last save is still in the store, so it needs the timer too.
    // A welcome can set the clock back.
    final removedUntil = min(_savedMillis, now);
    final stored = [...?_record?.chats.map((chat) => chat.last).nonNulls];
    _disappearing.set(nextDue(stored.where((last) => !isDue(last, removedUntil))));
    _error == null
        ? views.setList(this, (chats: live, isCurrent: isCurrent, prefetch: _prefetch))
        : views.remove(this);
    final (chats, totals) = overlayChats(
      live,
      _record?.totals ?? const Totals(),
      _client.actions.all,
      unsent: _previews.unsent(live),
      newest: _previews.newest,
    );
    show(
      ChatListState(
        chats: List.unmodifiable(chats),
        totals: totals,
        more: list != null && (_record?.more ?? false),
        current: isCurrent,
        error: _error,
      ),
    );
  }
}
