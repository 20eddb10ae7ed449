import Foundation
import XCTest

@testable import Quorate

final class OutboxTests: XCTestCase {
  private let node = FakeNode()
  private let store = MemoryStore()

  func testReadMarkSurvivesItsCancelledTaskAndARestart() async throws {
    let chat = Chat(conversation: "c", last: message(3), unread: 3)
    try await withCache(of: store) { $0.chats.put(ChatSpan(chats: [chat], totals: Totals(unread: 5))) }
    let offline = try node.client(as: nil, store: store) { $0.user = "tom" }
    expectEqual(offline.user, "tom")
    let marking = Task { try await offline.conversation("c").markRead(through: 2) }
    expectEqual(try await ChatList(offline).states.reach { $0.chats.first?.unread == 1 }.totals.unread, 3)
    marking.cancel()
    _ = await marking.result
    await offline.close()

    let client = try node.client(store: store)
    expectEqual(try await client.outbox.actions().count, 1)
    expectEqual(try await node.answer(MoveCursor.self).readSeq, 2)
    try await client.outbox.flush()
    await client.close()
    let next = try node.client(as: nil, store: store)
    expectEqual(try await next.outbox.actions().count, 0)
    expectEqual(try await ChatList(next).states.reach { !$0.chats.isEmpty }.totals.unread, 3)
  }

  func testActionsKeepTheirOrderWithEarlierRunsAndOtherCalls() async throws {
    let offline = try node.client(as: nil, store: store)
    _ = offline.start(React(conversation: "c", emoji: "1"))
    await offline.close()
    let client = try node.client(store: store) { $0.maxPending = 2 }
    let reaction = client.start(React(conversation: "c", emoji: "2"))
    _ = client.conversation("c").startSending("3")
    expectEqual(try await node.answer(React.self).emoji, "1")
    node.refuse(try await node.next(React.self).frame, .muted)
    expectEqual(try await node.next(SendMessage.self).frame.n, 3)
    await expectError(.muted) { try await reaction.value }
    await client.close()
  }

  func testEditWithALostResponseConflictsOnlyWithOtherContent() async throws {
    let talk = try node.client(store: store).conversation("c")
    for text in ["mine", "theirs"] {
      let editing = Task { try await talk.edit(message(1), to: "mine") }
      _ = try await node.next()
      node.breakConnection()
      node.refuse(try await node.next(), .conflict)
      try await node.answer(GetMessages.self, .messages(MessagePage(messages: [message(1, text)])))
      if text == "mine" { try await editing.value } else { await expectError(.conflict) { try await editing.value } }
    }
  }

  func testMessageAgesOnlyBetweenItsTransmissionAndItsAcknowledgement() async throws {
    let twoDays: Int64 = 48 * 3_600_000
    try await withCache(of: store) { $0.timelines.put(storedTimeline(1...1), for: "c") }
    let offline = try node.client(as: nil, store: store)
    try await offline.outbox.send("a", to: "c")
    await offline.close()

    node.welcome.update { $0.serverMillis = wallMillis() + twoDays }
    let client = try node.client(store: store)
    try await node.answer(SendMessage.self, .sent(Sent(offset: 2)))
    _ = try await node.next(ReadLog.self)
    expectEqual(client.outbox.unsent.count, 1)  // the stored timeline lacks it
    await client.close()

    node.welcome.update { $0.serverMillis += twoDays }
    let next = try node.client(store: store)
    var entries = batch(2...2)
    entries.last = 2
    try await node.answer(ReadLog.self, .log(entries))
    try await next.outbox.flush()
    expectEqual(next.outbox.unsent, [])
    expectEqual(try await withCache(of: MemoryStore(store.records)) { await $0.timelines.read("c")?.span.offset }, 2)
  }
}
