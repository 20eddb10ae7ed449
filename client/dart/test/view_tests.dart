import 'package:quorate/quorate.dart';
import 'package:quorate/src/waiting.dart';
import 'package:quorate/src/wire/message.dart';

import 'fake_node.dart';
import 'runner.dart';

Object _range(Timeline timeline) {
  final TimelineState(:messages, :more, :moreNewer) = timeline.state;
  return (messages.firstOrNull?.seq, messages.lastOrNull?.seq, messages.length, more, moreNewer);
}

Events _entries(int after, List<LogEntry> entries) =>
    Events(logs: [batch(after, after + entries.length).copyWith(entries: entries)]);

void viewTests() {
  test('a timeline opens at a message, pages both ways and jumps', () async {
    var count = 100;
    final node = FakeNode()..respond = (request) => subscribed(request) ?? history(request, count);
    final chat = node.client().conversation('c');
    final timeline = Timeline(chat, pageSize: 10, at: const TimelineTarget.seq(85));
    await eventually(() => _range(timeline), (75, 94, 20, true, true));
    node.push(Events(logs: [batch(100, ++count)]));
    await Future.wait([timeline.loadOlder(), timeline.loadOlder()]);
    expect(_range(timeline), (65, 94, 30, true, true));
    await timeline.loadNewer();
    node.push(Events(logs: [batch(101, ++count)]));
    await eventually(() => _range(timeline), (65, 102, 38, true, false));
    final jumps = [
      timeline.jumpTo(const TimelineTarget.seq(40)),
      timeline.jumpTo(const TimelineTarget.seq(3)),
    ];
    expect((await Future.wait(jumps)).map((found) => found?.seq), [null, 3]);
    expect(_range(timeline), (1, 12, 12, false, true));
    await timeline.jumpToLatest();
    expect(_range(timeline), (93, 102, 10, true, false));
  });

  test('an entry that arrives during a read reaches its page', () async {
    final node = FakeNode()..respond = (request) => subscribed(request) ?? history(request, 4);
    final timeline = Timeline(node.client().conversation('c'), pageSize: 2);
    await timeline.states.firstWhere((state) => state.loaded);
    await settle();
    node.respond = (_) => null;
    final loading = timeline.loadOlder();
    final request = await node.next();
    node.push(_entries(4, [const LogEntry(offset: 5, recalled: Message(seq: 1, recalled: true))]));
    await settle();
    node.reply(request, history(request, 4)!);
    await loading;
    await eventually(() => timeline.state.messages.map((one) => one.recalled), [
      true,
      false,
      false,
      false,
    ]);
  });

  test('a gap in streamed text is read, and a message disappears on time', () async {
    final node = FakeNode()..respond = (request) => subscribed(request) ?? history(request, 0);
    final timeline = Timeline(node.client().conversation('c'));
    await timeline.states.firstWhere((state) => state.loaded);
    await settle();
    final growing = message(1, text: 'é').copyWith(streaming: true);
    final brief = message(2).copyWith(disappearsMillis: nowMillis() + 20);
    node
      ..push(
        _entries(0, [LogEntry(offset: 1, message: growing), LogEntry(offset: 2, message: brief)]),
      )
      ..push(
        const Events(
          pieces: [Piece(conversation: 'c', id: 'm1', at: 3, text: 'c')],
        ),
      );
    final read = growing.copyWith(body: [...growing.body, 98]);
    node.reply(await node.next(), Response(messages: MessagePage(messages: [read])));
    await eventually(() => timeline.state.messages.map((one) => one.text), ['ébc']);
  });

  test('the chat list prefers events to pages, and resumes', () async {
    Chat chat(String id, int millis) =>
        Chat(conversation: id, activeMillis: millis, peer: 'peer-$id');
    final node = FakeNode();
    final list = ChatList(node.client(), pageSize: 1);
    node
      ..reply(await node.next(), const Response(done: Done()))
      ..push(
        Events(
          chats: ChatsChanged(reset: true, chats: [chat('a', 9)], next: 'more'),
        ),
      );
    await list.states.firstWhere((state) => state.current);
    final loading = list.loadMore();
    final request = await node.next();
    node
      ..push(
        Events(
          chats: ChatsChanged(chats: [chat('b', 10)], gone: ['c'], cursor: 'here'),
        ),
      )
      ..reply(
        request,
        Response(chats: ChatPage(chats: [chat('b', 8), chat('c', 7), chat('d', 6)])),
      );
    await loading;
    expect(list.state.chats.map((one) => one.conversation), ['b', 'a', 'd']);
    node.disconnect();
    final watch = (await node.next()).watchChats!;
    expect((list.state.current, watch.resume), (false, 'here'));
    expect(watch.peers.keys.toList()..sort(), ['peer-a', 'peer-b', 'peer-d']);
  });

  test('a ring times out without the cluster', () async {
    const call = Call(
      id: 'x',
      deadlineMillis: 1000,
      invitees: [Invitee(user: 'tom', state: CallState.ringing)],
    );
    final node = FakeNode()
      ..respond = (request) =>
          subscribed(request) ?? const Response(calls: CallList(calls: [call]));
    node.welcome = node.welcome.copyWith(serverMillis: 1700); // the device's clock is far ahead
    final calls = Calls(node.client());
    final states = await calls.states
        .map((state) => state.byId['x']?.invitees.single.state)
        .firstWhere((state) => state == CallState.timedOut);
    expect((states, calls.state.ringing.length), (CallState.timedOut, 0));
  });

  test('a friendship that ended between sessions is forgotten', () async {
    const people = PeoplePage(
      people: [
        Person(user: 'old'),
        Person(user: 'kept', contact: Contact(friend: true)),
      ],
    );
    final node = FakeNode()
      ..respond = (request) =>
          request.getPeople == null ? const Response(done: Done()) : const Response(people: people);
    final client = node.client();
    final view = People(client, friends: true);
    await client.ready();
    node.push(Events(people: people.people));
    await eventually(() => view.state.keys, ['old', 'kept']);
    node.disconnect();
    await eventually(() => view.state.keys, ['kept']);
  });
}
