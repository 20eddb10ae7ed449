import 'dart:io';

import 'package:quorate/quorate.dart';
import 'package:quorate/src/client.dart';
import 'package:quorate/src/store/stored_chats.dart';
import 'package:quorate/src/waiting.dart';
import 'package:quorate/src/wire/message.dart';

import 'fake_chats.dart';
import 'fake_node.dart';
import 'outbox_tests.dart';
import 'runner.dart';

Future<void> _fill(Store store, int count, {String id = 'c', int cacheBytes = 1 << 20}) async {
  final client = nodeWith(count).client(store: store, cacheBytes: cacheBytes);
  await loaded(client, id: id, pageSize: 200);
  await client.close();
}

Future<(int?, int?, int)> _shownOffline(Store store, [String id = 'c']) async {
  final client = offline(store);
  final timeline = Timeline(client.conversation(id));
  await settle();
  await client.close();
  return rangeOf(timeline);
}

Future<int> _count(Store store, String prefix) async =>
    (await store.keys()).where((key) => key.startsWith(prefix)).length;

/// Records the kinds of records that a call of the store names.
List<String> _spy(FlakyStore store, String call) {
  final kinds = <String>[];
  store.fails = (made, key) {
    if (made == call) kinds.add(key.split('-').first);
    return false;
  };
  return kinds;
}

Chat _chat(int i) => Chat(conversation: 'c$i', activeMillis: 100 - i);

void _setClock(Duration ahead) {
  wallClock = () => DateTime.now().add(ahead);
  afterTest(() => wallClock = DateTime.now);
}

void cacheTests() {
  test('a stored timeline catches up from its offset, and writes one page', () async {
    for (final at in [null, const TimelineTarget.id('m301')]) {
      final (store, seen) = (FlakyStore(), <Request>[]);
      await _fill(store, 300);
      final written = _spy(store, 'put');
      final client = nodeWith(301, seen: seen).client(store: store);
      expect(rangeOf(await loaded(client, at: at)), (101, 301, 201));
      await client.close();
      expect((written, seen.any((one) => one.history != null)), (['page', 'head'], false));
    }
  });

  test('a timeline whose log is gone is read again as far as it was shown', () async {
    final store = MemoryStore();
    await _fill(store, 300);
    final node = FakeNode()..respond = (request) => subscribed(request) ?? history(request, 310);
    final timeline = loaded(node.client(store: store));
    node.fail(await node.next(), Code.startOver);
    expect(rangeOf(await timeline), (101, 310, 210));
  });

  test('a visit to an old message does not cut the store back', () async {
    final store = MemoryStore();
    await _fill(store, 300);
    final client = nodeWith(300).client(store: store);
    await (await loaded(client, at: const TimelineTarget.seq(5))).jumpToLatest();
    await client.close();
    expect(await _shownOffline(store), (101, 300, 200));
  });

  test('a crash at any write leaves the old timeline or the new one, and no garbage', () async {
    final outcomes = <Object>{};
    for (var writes = 0; writes < 9; writes++) {
      final store = FlakyStore();
      await _fill(store, 200);
      var left = writes;
      store.fails = (call, _) => (call == 'put' || call == 'delete') && left-- <= 0;
      await _fill(store, 240);
      outcomes.add((await _shownOffline(store.inner), await _count(store, 'page')));
    }
    expect(outcomes, [((1, 200, 200), 13), ((32, 240, 209), 14)]);
  });

  test('the least recently opened timeline is evicted, and a start reads no page', () async {
    final store = FlakyStore();
    for (final id in ['a', 'b', 'a', 'c']) {
      await _fill(store, 3, id: id, cacheBytes: 1200);
    }
    final read = _spy(store, 'get');
    expect((await _shownOffline(store, 'b')).$3, 0);
    expect((read.contains('head'), read.contains('page')), (true, false));
    expect([await _shownOffline(store, 'a'), await _shownOffline(store)], [(1, 3, 3), (1, 3, 3)]);
  });

  test('on a full disk, the cache makes room for the outbox', () async {
    final store = FlakyStore();
    await _fill(store, 3, id: 'old');
    await _fill(store, 3);
    var isFull = true;
    store.fails = (call, _) => (isFull &= call != 'delete') && call == 'put';
    await queue(store, ['a']);
    expect((await _count(store, 'unsent'), await _count(store, 'head')), (1, 1));
    expect(await _shownOffline(store), (1, 3, 3));
  });

  test('a previewed message is in its chat, even if the log could not be read', () async {
    final (store, node) = (MemoryStore(), nodeWith(3));
    await _fill(store, 3);
    final client = node.client(store: store);
    final chats = [
      for (final id in ['c', 'unopened']) Chat(conversation: id, last: message(4), lastOffset: 4),
    ];
    await watched(node, client, ChatsChanged(reset: true, chats: chats));
    await client.close();
    expect(
      [await _shownOffline(store), await _shownOffline(store, 'unopened')],
      [(1, 4, 4), (4, 4, 1)],
    );
  });

  test('a timeline that closes behind the list catches up in the store', () async {
    final (store, node) = (MemoryStore(), nodeWith(3));
    final client = node.client(store: store);
    final timeline = await loaded(client);
    node
      ..respond = nodeWith(5).respond
      ..push(
        const Events(
          chats: ChatsChanged(chats: [Chat(conversation: 'c', lastOffset: 5)]),
        ),
      );
    await settle();
    timeline.close();
    await settle();
    await client.close();
    expect(await _shownOffline(store), (1, 5, 5));
  });

  test('a stored list resumes, writes one row, and distrusts a torn save', () async {
    final (store, node) = (FlakyStore(), FakeNode());
    node.respond = (request) {
      if (request.listChats == null) return null;
      final at = int.tryParse(request.listChats!.after) ?? 0;
      return Response(
        chats: ChatPage(chats: [_chat(at)], next: '${at + 1}'),
      );
    };
    Future<Object> run(ChatsChanged first, {bool loadMore = false}) async {
      final client = node.client(store: store);
      final (list, watch) = await watched(node, client, first, pageSize: 1);
      if (loadMore) await list.loadMore();
      await client.close();
      return (watch.resume, list.state.chats.length);
    }

    final reset = ChatsChanged(reset: true, chats: [_chat(0)], next: '1', cursor: 'one');
    expect(await run(reset, loadMore: true), ('', 2));
    final written = _spy(store, 'put');
    expect(await run(const ChatsChanged(cursor: 'two'), loadMore: true), ('one', 3));
    expect(written, ['chat', 'list']);
    store.fails = (call, key) => call == 'put' && key == 'list';
    expect(await run(ChatsChanged(chats: [_chat(1).copyWith(unread: 1)])), ('two', 3));
    expect(await run(reset), ('', 3));
  });

  test('a jump of the clock hides nothing, and a wrong clock at the start is repaired', () async {
    final (store, node, now) = (MemoryStore(), nodeWith(1), nowMillis());
    final page = MessagePage(
      messages: [message(1).copyWith(disappearsMillis: now + 3600000)],
      lastOffset: 1,
    );
    final respond = node.respond;
    node
      ..welcome = node.welcome.copyWith(serverMillis: now)
      ..respond = (request) =>
          request.history == null ? respond(request) : Response(messages: page);
    final client = node.client(store: store);
    await client.ready();
    _setClock(const Duration(hours: 2));
    expect(rangeOf(await loaded(client)).$3, 1);
    await client.close();
    expect((await _shownOffline(store)).$3, 1);
    _setClock(const Duration(hours: 4)); // as if two hours had passed
    final later = offline(store);
    while (await _count(store, 'page') > 0) {
      await settle();
    }
    await later.close();
    expect(rangeOf(await loaded(node.client(store: store))).$3, 1);
  });

  test('a due preview leaves the store although the list publishes before its timer', () async {
    final (store, node, due) = (FlakyStore(), FakeNode(), nowMillis() + 3600000);
    final client = node.client(store: store);
    final chat = _chat(1).copyWith(last: () => message(1).copyWith(disappearsMillis: due));
    await watched(node, client, ChatsChanged(reset: true, chats: [chat]));
    await client.core.records.flush();
    final written = _spy(store, 'put');
    node
      ..welcome = node.welcome.copyWith(serverMillis: due)
      ..disconnect();
    // Only microtasks run from the welcome to the publish, so the timer cannot fire first.
    await node.next();
    client.outbox.send('other', 'hi').ignore();
    await eventually(() => written.contains('chat'), true);
    expect((await StoredChats(client.core).get())!.chats.single.last, null);
  });

  test('a store that release 0cf5fcdd wrote opens whole, also on a full disk', () async {
    final released = FileStore(Directory.fromUri(Platform.script.resolve('released/0cf5fcdd')));
    final store = FlakyStore();
    for (final key in await released.keys()) {
      await store.put(key, (await released.get(key))!);
    }
    var queuedMillis = 0;
    for (final isFull in [true, false, false]) {
      store.fails = (call, _) => isFull && call == 'put';
      final client = offline(store);
      final (timeline, list) = (Timeline(client.conversation('c')), ChatList(client));
      await settle();
      expect((rangeOf(timeline), timeline.state.more), ((11, 40, 30), true));
      expect((list.state.chats.single.unread, list.state.totals.unread), (3, 3));
      final unsent = client.outbox.state.unsent;
      expect(unsent.map((one) => (one.draft.text, one.failure?.code)), [
        ('refused', Code.muted),
        ('waiting', null),
        ('attached', null),
      ]);
      expect(await unsent.last.files.single.readAsBytes(), [1, 2, 3]);
      queuedMillis = unsent.last.millis;
      await client.close();
    }
    expect((await _count(store, 'timeline'), await _count(store, 'chats')), (0, 0));
    final node = nodeWith(41);
    node.welcome = node.welcome.copyWith(serverMillis: queuedMillis);
    expect(rangeOf(await loaded(node.client(store: store), pageSize: 5)), (11, 41, 31));
    expect((await node.next()).sendMessage!.text, 'waiting');
  });
}
