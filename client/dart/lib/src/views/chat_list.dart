import 'dart:math';

import '../cancellation.dart';
import '../client.dart';
import '../connection/client_state.dart';
import '../exception.dart';
import '../wire/message.dart';
import 'disappearing.dart';
import 'live.dart';

const _key = 'chats';
const _maxSaved = 200;
const _maxPage = 100;

/// Orders chats as the cluster does: pinned ones first, then the later activity, then the higher
/// id.
int compareChats(Chat a, Chat b) {
  if (a.pinned != b.pinned) return a.pinned ? -1 : 1;
  final byActivity = b.activeMillis.compareTo(a.activeMillis);
  return byActivity != 0 ? byActivity : b.conversation.compareTo(a.conversation);
}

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
  _Listing(this.next, this.last);

  /// Null marks a chat that is gone, so that an older page does not bring it back.
  final chats = <String, Chat?>{};

  /// Where the next page begins, and the last chat before it as it was then.
  String next;
  Chat? last;
  Totals totals = const Totals();
  int pages = 1;
  bool isRefilling = true;
  bool isCurrent = true;
  Future<void>? loading;
}

/// The user's chats, in order and current.
final class ChatList extends Live<ChatListState> {
  /// Opens the list. A page has up to 100 chats.
  ChatList(Client client, {int pageSize = 50})
    : _pageSize = checkPageSize(pageSize, _maxPage),
      super(client, const ChatListState(), stopped: _stale) {
    spawn('watch chats', () => _watch(client.chatListSizes));
  }

  final int _pageSize;
  late final _disappearing = DueTimer(core, scope, () => _publish(state));
  _Listing? _listing;
  int _wantedPages = 1;

  /// Adds the next page, unless one is on its way or the list has not come from the cluster yet.
  ///
  /// If the cluster resets the list meanwhile, the page comes with a later state.
  Future<void> loadMore() async {
    final list = _listing;
    if (list == null || list.next.isEmpty) return;
    _wantedPages = max(_wantedPages, list.pages + 1);
    await unlessClosed(_loadPage(list));
  }

  Future<void> _loadPage(_Listing list) =>
      list.loading ??= _readPage(list).whenComplete(() => list.loading = null);

  Future<void> _readPage(_Listing list) async {
    final page = await core.call(
      ListChats(after: list.next, limit: _pageSize),
      cancel: scope,
    );
    for (final chat in page.chats) {
      list.chats.putIfAbsent(chat.conversation, () => chat); // events are newer than pages
    }
    list
      ..next = page.next
      ..last = page.chats.lastOrNull ?? list.last
      ..pages += 1;
    _showListing(list);
  }

  Future<void> _watch(List<int> pageSizes) async {
    if (await core.records.cached(_key, ChatPage.fromBytes) case final saved?) {
      _publish(ChatListState(chats: saved.chats, totals: saved.totals ?? const Totals()));
    }
    scope.throwIfCancelled();
    core.chats.listen(scope, _take);
    core.state.changes.listen(scope, (connection) {
      if (connection is! Disconnected) return;
      _listing?.isCurrent = false;
      if (state.current) show(_stale(state, null));
    });
    pageSizes.add(_pageSize);
    scope.onCancel((_) {
      pageSizes.remove(_pageSize);
      if (pageSizes.isNotEmpty) return;
      core.background.spawn('stop watching chats', () => core.call(const WatchChats(stop: true)));
    });
    try {
      // Every list gets the reset, so its page must fill the longest.
      await core.call(WatchChats(limit: pageSizes.reduce(max)));
    } on QuorateException catch (error) {
      show(_stale(state, error));
    }
  }

  void _take(ChatsChanged change) {
    if (change.reset) _listing = _Listing(change.next, change.chats.lastOrNull);
    final list = _listing;
    if (list == null) return; // the event belongs to an earlier watch
    // A resumed watch begins without a reset.
    list
      ..isCurrent = true
      ..chats.addAll({for (final chat in change.chats) chat.conversation: chat})
      ..chats.addAll({for (final id in change.gone) id: null})
      ..totals = change.totals ?? list.totals;
    change.reset ? spawn('reload the chat list', () => _refill(list)) : _showListing(list);
  }

  /// Makes the list as long as it was before a reset, so that it does not shrink under the reader.
  Future<void> _refill(_Listing list) async {
    try {
      while (list == _listing && list.next.isNotEmpty && list.pages < _wantedPages) {
        await _loadPage(list);
      }
    } finally {
      _showListing(list..isRefilling = false);
    }
  }

  void _showListing(_Listing list) {
    if (list != _listing || list.isRefilling) return;
    // A chat beyond the loaded pages waits for those before it.
    final last = list.next.isEmpty ? null : list.last;
    final chats = list.chats.values.nonNulls.where(
      (chat) => last == null || compareChats(chat, last) <= 0,
    );
    _publish(
      ChatListState(
        chats: chats.toList()..sort(compareChats),
        totals: list.totals,
        more: list.next.isNotEmpty,
        current: list.isCurrent,
      ),
    );
  }

  /// Empties the previews whose time is over.
  ///
  /// With a connection, the cluster then sends the right ones.
  void _publish(ChatListState next) {
    if (scope.isCancelled) return;
    final now = core.serverMillis;
    final chats = List<Chat>.unmodifiable(
      next.chats.map((chat) => isDue(chat.last, now) ? chat.copyWith(last: () => null) : chat),
    );
    _disappearing.set(nextDue(chats.map((chat) => chat.last).nonNulls));
    core.records.cache(
      _key,
      ChatPage(chats: chats.take(_maxSaved).toList(), totals: next.totals).toBytes,
    );
    show(
      ChatListState(
        chats: chats,
        totals: next.totals,
        more: next.more,
        current: next.current,
        error: next.error,
      ),
    );
  }
}
