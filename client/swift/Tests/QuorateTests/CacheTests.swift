import Foundation
import XCTest

@testable import Quorate

final class CacheTests: XCTestCase {
  private let node = FakeNode()
  private let store = MemoryStore()

  func testReleasedStoreOpensWhole() async throws {
    let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    let released = FileStore(directory: tests.appendingPathComponent("Released/0cf5fcdd"))
    for key in try await released.keys() {
      try store.setRecord(try await released.record(forKey: key) ?? Data(), forKey: key)
    }
    let (app, user) = ("24026e789f4b946aa9b0292c", "swift-tom")
    for bytes in [0, .max, .max] {  // it cannot be converted, is converted, and has been
      store.limit.update { $0.bytes = bytes }
      let client = try node.client(as: nil, store: store) { $0.app = app }
      let list = try await ChatList(client).states.reach { !$0.chats.isEmpty }
      expectEqual([list.chats[0].unread, list.totals.unread], [2, 2])
      let timeline = Timeline(client.conversation(list.chats[0].id))
      let state = try await timeline.states.reach { !$0.messages.isEmpty && !$0.unsent.isEmpty }
      expectEqual(state.messages.map(\.text), ["one", "two"])
      expectEqual(state.unsent.map(\.draft.text), ["waiting", "caption"])
      expectEqual(try await client.outbox.files(of: state.unsent[1].id), [Data("attached".utf8)])
      expectEqual(client.outbox.unsent.first?.failure?.code, .notFound)
      expectEqual(client.user, user)
      node.welcome.update { $0.serverMillis = state.unsent[0].millis }
      await client.close()
    }
    expectEqual(store.keys().filter { $0 == "chats" || $0.hasPrefix("timeline-") }, [])
    let client = try node.client(as: user, store: store) { $0.app = app }
    expectEqual(try await node.next(SendMessage.self).fields.text, "waiting")
    await client.close()
  }

  func testRecordFormats() throws {
    func check<Record: WireMessage>(_ record: Record, _ golden: String) throws {
      expectEqual(hex(record.encoded()), golden)
      expectEqual(try Record(decoding: record.encoded()), record)
    }
    let head = TimelineHead(
      conversation: "c", pages: ["p"], more: true, offset: 4, isPartial: true, opened: 6, bytes: 7, dueMillis: 8,
      droppedMillis: 9)
    try check(head, "0a01631201701801200428013006380740084809")
    try check(
      ChatsHead(version: 1, count: 2, totals: Totals(unread: 3), more: true, cursor: "c"), "080110021a02080320012a0163")
    try check(ChatRow(version: 1, chat: Chat(conversation: "c")), "080112030a0163")
    try check(ActionRecord(request: Request(op: .react(React())), millis: 2, done: Done()), "0a0382030010021a00")
    try check(UnsentRecord(millis: 2, sentMillis: 0, offset: 6), "0a00100228003006")
    try check(UnsentRecord(isEdited: true, messageID: "m", uploaded: [MessageElement()]), "0a00380142016d4a00")
    try check(ActionRecord(deviceMillis: 5), "0a002805")
    try check(TimelineHead(dueMillis: 1, thread: "t", prefetchedMillis: 0), "40015201745800")
    try check(ThumbnailRecord(fileID: "f", contentType: "t", data: Data([1])), "0a01661201741a0101")
    expectEqual(keyDigest("a"), "af63dc4c8601ec8c")
    try check(ClockRecord(skewMillis: 1), "0801")
  }

  func testCrashInASaveLeavesTheOldVersionOrTheNew() async throws {
    let old = ChatSpan(chats: ["c", "b"].map { Chat(conversation: $0) }, cursor: "old")
    let new = ChatSpan(chats: ["c", "a"].map { Chat(conversation: $0, unread: 1) }, cursor: "new")
    for (chats, timeline) in [(old, storedTimeline(1...20)), (new, storedTimeline(1...31, "edited"))] {
      store.history.update { $0.removeFirst($0.count - 1) }
      try await withCache(of: store) {
        $0.chats.put(chats)
        $0.timelines.put(timeline, for: "c")
      }
    }
    var cursors: Set<String?> = []
    for crashed in store.history.value.map(MemoryStore.init) {
      let (list, span) = try await withCache(of: crashed) {
        (await $0.chats.read(), await $0.timelines.read("c")?.span)
      }
      let want = span?.offset == 20 ? storedTimeline(1...20) : storedTimeline(1...31, "edited")
      expectEqual(span?.messages, want.span.messages)
      expectEqual(crashed.keys().filter { $0.hasPrefix("page-") }.count, 2)
      for saved in [old, new] where list?.cursor == saved.cursor { expectEqual(list?.chats, saved.chats) }
      cursors.insert(list?.cursor)
    }
    expectEqual(cursors, ["old", "", "new"])
  }

  func testCacheMakesRoomForTheOutboxOnlyOnAFullDisk() async throws {
    let text = String(repeating: "x", count: 3000)
    try await withCache(of: store) { cache in
      for id: TimelineID in ["a", "b", "a"] {
        _ = await cache.timelines.open(id)
        cache.timelines.put(storedTimeline(1...1, text), for: id)
      }
    }
    for (code, kept) in [(POSIXErrorCode.EPERM, ["a", "b"]), (.ENOSPC, ["a"])] {
      store.limit.update { $0 = (8000, code) }
      let client = try node.client(as: nil, store: store)
      expectEqual((try? await client.outbox.send(text, to: "c")) != nil, code == .ENOSPC)
      await client.close()
      expectEqual(try await withCache(of: store) { await $0.timelines.conversations().sorted() }, kept)
    }
  }

  func testJumpBackToTheEndKeepsWhatIsStored() async throws {
    try await withCache(of: store) { $0.timelines.put(storedTimeline(11...40), for: "c") }
    let timeline = Timeline(try node.client(store: store).conversation("c"), at: .seq(1), pageSize: 1)
    expectEqual(try await node.answer(ReadLog.self, .log(LogBatch(after: 40, upto: 40, last: 40))).after, 40)
    var page = MessagePage(messages: [message(1)], more: true, lastOffset: 40)
    page.nextSeq = 2
    try await node.answer(History.self, .messages(page))
    try await node.acceptSubscribe()
    async let jumped: Void = timeline.jumpToLatest()
    expectEqual(try await node.answer(History.self, .messages(MessagePage())).limit, 30)
    try await jumped
  }

  func testDuePreviewLeavesTheStoreBehindAnUnsentMessageAndAfterAShow() async throws {
    let day: Int64 = 86_400_000
    var chat = Chat(conversation: "c")
    chat.last = message(1)
    chat.last?.disappearsMillis = wallMillis() + day
    try await withCache(of: store) { [chat] in $0.chats.put(ChatSpan(chats: [chat])) }
    let client = try node.client(as: nil, store: store) { $0.user = "tom" }
    let list = ChatList(client)
    _ = try await client.outbox.send("unsent", to: "c")
    try await list.states.reach { $0.chats.first?.last?.text == "unsent" }
    let engine = await client.engine.current
    try await Task { @QuorateActor in
      try await engine.context.records.flush().value
      // Nothing suspends between these two, so the timer cannot fire first.
      engine.context.facts.update { $0.clockOrigin += day }
      for view in engine.cache.views.lists { view.show() }
    }.value
    let deadline = monotonicMillis() + hangMillis
    var previews: [Bool]?
    while previews != [false], monotonicMillis() < deadline {
      try await sleep(millis: 10)
      previews = await StoredChats(context: engine.context, maxBytes: .max).read()?.chats.map { $0.last != nil }
    }
    expectEqual(previews, [false])
    list.close()
    await client.close()
  }

  func testStoredListResumesAndPagesPastItsEnd() async throws {
    let chats = ["c", "b", "a"].map { Chat(conversation: $0) }
    try await withCache(of: store) { $0.chats.put(ChatSpan(chats: Array(chats[..<2]), more: true, cursor: "7")) }
    let list = ChatList(try node.client(store: store), pageSize: 2)
    expectEqual(try await node.answer(WatchChats.self).resume, "7")
    node.push(Events(chats: ChatsChanged(cursor: "8")))
    expectEqual(try await list.states.reach { $0.current }.chats.count, 2)
    async let loaded: Void = list.loadMore()
    try await node.answer(ListChats.self, .chats(ChatPage(chats: Array(chats[..<2]), next: "n")))
    expectEqual(try await node.answer(ListChats.self, .chats(ChatPage(chats: [chats[2]]))).after, "n")
    try await loaded
    expectEqual(list.state.chats, chats)
  }
}
