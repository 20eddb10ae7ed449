import 'dart:async';
import 'dart:math';

import 'package:quorate/src/wire/message.dart';

import 'fake_node.dart';
import 'runner.dart';

void logTests() {
  test('entries come once and in order, whatever is pushed', () async {
    const count = 3000;
    for (var seed = 0; seed < 5; seed++) {
      final random = Random(seed);
      final node = FakeNode()
        ..respond = (request) => switch (request.readLog) {
          ReadLog(:final after, :final limit) => Response(
            log: batch(after, min(after + limit, count)),
          ),
          null => subscribed(request),
        };
      final log = await node.client().conversation('c').subscribe(after: 0);
      for (var i = 0; i < 200; i++) {
        final after = random.nextBool() ? i * 10 : random.nextInt(count - 30);
        final pushed = batch(after, after + random.nextInt(30));
        node.push(
          Events(logs: [i % 17 == 0 ? pushed.copyWith(behind: true, entries: []) : pushed]),
        );
      }
      node.push(Events(logs: [batch(count - 1, count).copyWith(ended: true)]));
      await settle();
      final offsets = <int>[];
      expect(
        await codeOf(() => log.entries.forEach((entry) => offsets.add(entry.offset))),
        Code.notMember,
      );
      expect(offsets, [for (var offset = 1; offset <= count; offset++) offset]);
    }
  });

  test(
    'a subscription resumes from its position, and a paused listener does not move that',
    () async {
      final node = FakeNode()..respond = subscribed;
      final log = await node.client().conversation('c').subscribe(after: 4);
      final reader = StreamIterator(log.entries);
      node.push(Events(logs: [batch(4, 7)]));
      await reader.moveNext();
      await settle();
      expect((reader.current.message!.conversation, log.position), ('c', 5));
      node
        ..respond = ((_) => null)
        ..disconnect();
      final request = await node.next();
      expect(request.subscribe!.positions.single.after, 7);
      node.fail(request, Code.startOver);
      expect([await reader.moveNext(), await reader.moveNext()], [true, true]);
      expect(await codeOf(reader.moveNext), Code.startOver);
    },
  );

  test('the message stream pauses for a slow reader, and ignores an earlier stream', () async {
    final watches = <WatchMessages>[];
    final node = FakeNode()
      ..respond = (request) {
        watches.add(request.watchMessages!);
        return const Response(done: Done());
      };
    final client = node.client();
    final opening = client.messages();
    await eventually(() => watches.length, 1);
    final number = watches.single.stream;
    for (var i = 0; i < 8; i++) {
      final messages = [if (i > 0) message(i, text: 'x' * (1 << 20))];
      node.push(
        Events(
          messages: NewMessages(stream: number, cursor: '$i', messages: messages),
        ),
      );
    }
    final stream = await opening;
    expect(await codeOf(client.messages), Code.exists);
    await eventually(() => watches.last.stop, true);
    expect([for (var i = 0; i < 5; i++) (await stream.next()).cursor], [0, 1, 2, 3, 4]);
    await eventually(() => (watches.last.stop, watches.last.resume), (false, '4'));
  });
}
