import 'package:quorate/quorate.dart';
import 'package:quorate/src/wire/message.dart';

import 'fake_node.dart';

const done = Response(done: Done());

/// Returns a node at which every conversation has [count] messages.
FakeNode nodeWith(int count, {List<Request>? seen}) => FakeNode()
  ..respond = (request) {
    seen?.add(request);
    return switch (request) {
      Request(:final readLog?) => Response(log: batch(readLog.after, count).copyWith(last: count)),
      Request(:final getUnread?) => Response(
        unreads: Unreads(
          unreads: [
            for (final id in getUnread.conversations) Unread(conversation: id, lastOffset: count),
          ],
        ),
      ),
      Request(setForeground: _?) => done,
      _ => subscribed(request) ?? history(request, count),
    };
  };

Future<Timeline> loaded(
  Client client, {
  String id = 'c',
  int pageSize = 50,
  TimelineTarget? at,
}) async {
  final timeline = Timeline(client.conversation(id), pageSize: pageSize, at: at);
  await timeline.states.firstWhere((state) => state.loaded);
  return timeline;
}

/// Opens a list, whose watch begins with an event.
Future<(ChatList, WatchChats)> watched(
  FakeNode node,
  Client client,
  ChatsChanged first, {
  int pageSize = 50,
}) async {
  final list = ChatList(client, pageSize: pageSize);
  final request = await node.next();
  node
    ..reply(request, done)
    ..push(Events(chats: first));
  await list.states.firstWhere((state) => state.current);
  return (list, request.watchChats!);
}

/// The first and last sequence numbers, and the count.
(int?, int?, int) rangeOf(Timeline timeline) {
  final messages = timeline.state.messages;
  return (messages.firstOrNull?.seq, messages.lastOrNull?.seq, messages.length);
}
