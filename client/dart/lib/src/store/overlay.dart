/// Shows actions before the cluster has.
///
/// Views and the store hold only the cluster's data, and these functions apply the actions on top.
/// They change nothing that already reflects an action. To undo one is to leave it out.
library;

import 'dart:math';

import '../views/apply_entry.dart';
import '../views/chat_order.dart';
import '../wire/message.dart';
import 'formats.dart';

/// Returns the conversations that an action changes, or null if the request is no action.
///
/// An action can be repeated, and means the same when it runs late. [ClearHistory] would then
/// delete messages that the user has not seen.
List<String>? targetsOf(Operation<WireMessage> request) => switch (request) {
  MoveCursor() || React() || EditMessage() || RecallMessage() || HideMessages() => [request.target],
  SetChats(:final conversations) ||
  SetNotify(:final conversations) ||
  ArchiveChats(:final conversations) => conversations,
  _ => null,
};

/// Whether the entry of an action is in its conversation's log up to an offset.
bool isLogged(ActionRecord action, int upto) {
  final offset = action.done?.offset ?? 0;
  return action.request.rules.order == Order.conversation && offset > 0 && offset <= upto;
}

/// Applies an action of their conversation to messages.
List<Message> overlayMessages(List<Message> messages, ActionRecord action) {
  List<Message> change(String id, Message Function(Message) to) => [
    for (final message in messages) message.id == id && !message.recalled ? to(message) : message,
  ];

  return switch (action.request) {
    final React react => change(react.id, (old) => _react(old, react)),
    final EditMessage edit => change(edit.id, (old) => _edit(old, edit, action.millis)),
    RecallMessage(:final id) => withoutQuotesOf(change(id, _recall), {
      for (final message in messages)
        if (message.id == id) message.seq,
    }),
    HideMessages(:final ids) => messages.where((message) => !ids.contains(message.id)).toList(),
    _ => messages,
  };
}

/// Applies actions to the chats that they name, and to the totals.
(List<Chat>, Totals) overlayChats(List<Chat> chats, Totals totals, Iterable<ActionRecord> actions) {
  if (actions.isEmpty) return (chats, totals);
  final changed = {for (final chat in chats) chat.conversation: chat};
  for (final action in actions) {
    for (final id in targetsOf(action.request)!) {
      if (changed[id] case final chat?) changed[id] = _overlayChat(chat, action);
    }
  }
  int moved(int total, int Function(Chat) count) {
    int sum(Iterable<Chat> all) =>
        all.fold(0, (sum, chat) => sum + (chat.archived ? 0 : count(chat)));
    return max(total + sum(changed.values) - sum(chats), 0);
  }

  return (
    changed.values.toList()..sort(compareChats),
    totals.copyWith(
      unread: moved(totals.unread, (chat) => chat.unread),
      loud: moved(totals.loud, (chat) => chat.notify == Notify.all ? chat.unread : 0),
      unreadThreads: moved(totals.unreadThreads, (chat) => chat.unreadThreads),
      unreadTopics: moved(totals.unreadTopics, (chat) => chat.unreadTopics),
    ),
  );
}

/// Whether the messages look the same without the action.
bool messagesReflect(List<Message> messages, ActionRecord action) =>
    messages.every((message) => overlayMessages([message], action).firstOrNull == message);

/// Whether the chats look the same without the action.
bool chatsReflect(List<Chat> chats, ActionRecord action) {
  final ids = targetsOf(action.request)!;
  return chats.every(
    (chat) => !ids.contains(chat.conversation) || _overlayChat(chat, action) == chat,
  );
}

/// Whether a message has the content of an edit.
bool hasContent(Message message, EditMessage edit) =>
    edit ==
    edit.copyWith(
      body: edit.elements.isEmpty ? message.body : null,
      elements: edit.elements.isEmpty ? null : message.elements,
      custom: edit.custom == null ? null : () => message.custom,
    );

Chat _overlayChat(Chat chat, ActionRecord action) {
  if (action.done?.skipped.any((one) => one.subject == chat.conversation) ?? false) return chat;
  if (isLogged(action, chat.lastOffset)) return chat;
  return switch (action.request) {
    MoveCursor(:final readSeq) when readSeq > chat.readSeq => chat.copyWith(
      readSeq: readSeq,
      // Only the cluster knows which of the later messages count.
      unread: ((chat.last?.seq ?? chat.readSeq + chat.unread) - readSeq).clamp(0, chat.unread),
      mentions: chat.mentions.where((mention) => mention.seq > readSeq).toList(),
    ),
    SetChats(:final pinned, :final mark, :final unmark, :final draft) => _withDraft(
      chat,
      draft,
      action.millis,
    ).copyWith(pinned: pinned, marks: (chat.marks | mark) & ~unmark),
    SetNotify(:final notify, :final untilMillis) => chat.copyWith(
      notify: notify,
      quietUntilMillis: untilMillis,
    ),
    ArchiveChats(:final unarchive) => chat.copyWith(archived: !unarchive),
    EditMessage() ||
    RecallMessage() ||
    HideMessages() => chat.copyWith(last: () => overlayMessages([?chat.last], action).firstOrNull),
    _ => chat,
  };
}

Chat _withDraft(Chat chat, String? draft, int millis) {
  if (draft == null || draft == chat.draft) return chat;
  final at = draft.isEmpty ? 0 : millis;
  return chat.copyWith(draft: draft, draftMillis: at, activeMillis: max(chat.activeMillis, at));
}

final _variationSelectors = RegExp('[\ufe00-\ufe0f]');

Message _react(Message message, React react) {
  String plain(String emoji) => emoji.replaceAll(_variationSelectors, '');
  final old = message.reactions.firstWhere(
    (one) => plain(one.emoji) == plain(react.emoji),
    orElse: () => Reaction(emoji: react.emoji),
  );
  if (old.own != react.remove) return message;
  final count = old.count + (react.remove ? -1 : 1);
  return withReaction(
    message,
    Reacted(emoji: old.emoji, removed: react.remove, count: count),
    true,
  );
}

Message _edit(Message message, EditMessage edit, int millis) => hasContent(message, edit)
    ? message
    : message.copyWith(
        body: edit.body,
        contentType: edit.contentType,
        elements: edit.elements,
        mentions: edit.mentions,
        mentionAll: edit.mentionAll,
        custom: edit.custom,
        editedMillis: millis,
      );

Message _recall(Message message) => message.copyWith(
  recalled: true,
  body: const [],
  elements: const [],
  custom: const [],
  mentions: const [],
  mentionAll: false,
  reactions: const [],
  pinned: false,
  streaming: false,
  reply: () => null,
  poll: () => null,
  pollResults: () => null,
);
