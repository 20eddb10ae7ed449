import '../wire/message.dart';

/// Returns messages, oldest first, as they are after an entry of their log.
///
/// If they are newer than the entry, later entries repair them.
List<Message> applyEntry(List<Message> messages, LogEntry entry, String user) {
  List<Message> change(int seq, Message Function(Message old) to) => [
    for (final message in messages) message.seq == seq ? to(message) : message,
  ];
  List<Message> keep(bool Function(int seq) test) =>
      messages.where((message) => test(message.seq)).toList();

  final byUser = entry.actor == user;
  return switch (entry) {
    LogEntry(:final message?) when message.seq > (messages.lastOrNull?.seq ?? 0) => [
      ...messages,
      message,
    ],
    // An entry does not say which reactions are the reader's.
    LogEntry(:final edited?) => change(
      edited.seq,
      (old) => edited.copyWith(reactions: old.reactions, pinned: old.pinned),
    ),
    LogEntry(:final recalled?) => withoutQuotesOf(
      change(recalled.seq, (_) => recalled).where((message) => !message.disappeared),
      {recalled.seq},
    ),
    LogEntry(:final reacted?) => change(reacted.seq, (old) => withReaction(old, reacted, byUser)),
    LogEntry(threadChanged: ThreadChanged(:final seq, :final summary)) => change(
      seq,
      (old) => old.copyWith(threadSummary: () => summary),
    ),
    LogEntry(:final voted?) => change(voted.seq, (old) => _tally(old, voted, byUser)),
    LogEntry(:final pollClosed?) => change(pollClosed.seq, (old) => _tally(old, pollClosed, false)),
    LogEntry(:final pinned?) => change(pinned.seq, (old) => old.copyWith(pinned: !pinned.unpinned)),
    LogEntry(:final hidden?) => keep((seq) => !hidden.seqs.contains(seq)),
    LogEntry(cleared: Cleared(:final uptoSeq)) ||
    LogEntry(trimmed: Trimmed(:final uptoSeq)) => keep((seq) => seq > uptoSeq),
    _ => messages,
  };
}

/// Whether the user may see other messages after an entry.
bool changesAccess(LogEntry entry, String user) =>
    entry.policyChanged != null ||
    entry.destroyed != null ||
    ((entry.membersAdded ?? entry.membersRemoved)?.users.contains(user) ?? false);

/// Whether the messages must be read again. With [more], there are older ones.
bool rewrites(LogEntry entry, List<Message> messages, {required bool more}) {
  final range = entry.rewritten;
  return range != null && (!more || range.uptoSeq >= (messages.firstOrNull?.seq ?? 0));
}

/// Whether an entry leaves nothing before the messages.
bool removesOlder(LogEntry entry, List<Message> messages) {
  final (trimmed, first) = (entry.trimmed?.uptoSeq, messages.firstOrNull?.seq);
  return entry.cleared != null || trimmed != null && first != null && trimmed + 1 >= first;
}

/// Quotes go with their message, without an entry of their own.
List<Message> withoutQuotesOf(Iterable<Message> messages, Set<int> seqs) => [
  for (final message in messages)
    if (message.reply case final reply? when seqs.contains(reply.seq))
      message.copyWith(reply: () => reply.copyWith(quote: ''))
    else
      message,
];

Message withReaction(Message message, Reacted change, bool byUser) {
  final reactions = {for (final reaction in message.reactions) reaction.emoji: reaction};
  final own = byUser ? !change.removed : reactions[change.emoji]?.own ?? false;
  reactions[change.emoji] = Reaction(emoji: change.emoji, count: change.count, own: own);
  return message.copyWith(reactions: reactions.values.where((one) => one.count > 0).toList());
}

Message _tally(Message message, PollChanged change, bool byUser) {
  final (old, results) = (message.pollResults, change.results);
  if (old == null || results == null) return message;
  return message.copyWith(
    pollResults: () => results.copyWith(own: byUser ? change.options : old.own),
  );
}
