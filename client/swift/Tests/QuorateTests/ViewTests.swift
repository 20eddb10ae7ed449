import Foundation
import XCTest

@testable import Quorate

final class ViewTests: XCTestCase {
  private let node = FakeNode()

  private func open(_ messages: [Message], more: Bool = false) async throws -> Timeline {
    let timeline = Timeline(try node.client().conversation("c"))
    let page = MessagePage(messages: messages.reversed(), more: more, lastOffset: 10)
    try await node.answer(History.self, .messages(page))
    expectEqual(try await node.acceptSubscribe().after, 10)
    return timeline
  }

  func testOlderPageMissesNoEntry() async throws {
    let timeline = try await open([message(5)], more: true)
    async let loaded: Void = timeline.loadOlder()
    let (frame, query) = try await node.next(History.self)
    expectEqual(query.fromSeq, 4)
    node.push(events(at: 11, .edited(message(4, "new"))))
    node.answer(frame, .messages(MessagePage(messages: [message(4, "old")], lastOffset: 10)))
    try await loaded
    let state = try await timeline.states.reach { $0.messages.first?.text == "new" }
    expectEqual(state.messages.map(\.seq), [4, 5])
  }

  func testStreamedTextHasNoGap() async throws {
    let timeline = try await open([Message(id: "m", seq: 1, body: Data("a".utf8), streaming: true)])
    node.push(
      Events(pieces: [
        Piece(conversation: "c", id: "m", at: 1, text: "b"), Piece(conversation: "c", id: "m", at: 3, text: "d"),
      ]))
    let whole = Message(id: "m", seq: 1, body: Data("abc".utf8), streaming: true)
    try await node.answer(GetMessages.self, .messages(MessagePage(messages: [whole])))
    try await timeline.states.reach { $0.messages.first?.text == "abcd" }
  }

  func testMessageDisappearsWithItsQuotes() async throws {
    var (brief, answer) = (message(1), message(2))
    brief.disappearsMillis = wallMillis() + 200
    answer.reply = Reply(seq: 1, quote: "secret")
    let state = try await open([brief, answer]).states.reach { $0.messages.count == 1 }
    expectEqual(state.messages[0].reply?.quote, "")
  }

  func testReleasedTimelineUnsubscribes() async throws {
    let client = try node.client()
    var timeline: Timeline? = Timeline(client.conversation("c"))
    try await node.answer(History.self, .messages(MessagePage()))
    try await node.acceptSubscribe()
    expectEqual(timeline?.state.loaded, true)
    timeline = nil
    try await node.answer(Unsubscribe.self)
    await client.close()
    expectEqual(try await Timeline(client.conversation("c")).states.reach { $0.error != nil }.error?.code, .closed)
  }

  func testOldPageDoesNotReplaceEventsOfChats() async throws {
    func chat(_ id: String, _ millis: Int64) -> Chat { Chat(conversation: id, activeMillis: millis) }
    let list = ChatList(try node.client(), pageSize: 1)
    try await node.answer(WatchChats.self)
    node.push(Events(chats: ChatsChanged(chats: [chat("a", 5)], reset: true, next: "n", cursor: "1")))
    try await list.states.reach { $0.more }
    async let loaded: Void = list.loadMore()
    let frame = try await node.next()
    node.push(Events(chats: ChatsChanged(chats: [chat("b", 9)], gone: ["c"], cursor: "2")))
    node.answer(frame, .chats(ChatPage(chats: [chat("b", 4), chat("c", 3), chat("d", 2)])))
    try await loaded
    expectEqual(list.state.chats.map(\.id), ["b", "a", "d"])
    node.breakConnection()
    expectEqual(try await node.answer(WatchChats.self).resume, "2")
    expectEqual(list.state.current, false)
  }

  func testFormerFriendIsForgottenAfterAReconnect() async throws {
    let people = People(try node.client(), friends: true)
    try await node.answer(WatchPeople.self)
    node.push(Events(people: [Person(user: "ann")]))
    try await people.states.reach { $0["ann"] != nil }
    node.breakConnection()
    expectEqual(try await node.answer(WatchPeople.self).friends, true)
    try await node.answer(GetPeople.self, .people(PeoplePage(people: [Person(user: "ann")])))
    try await people.states.reach { $0.people.isEmpty }
  }

  func testCallTimesOutWithoutTheCluster() async throws {
    let calls = Calls(try node.client())
    try await node.acceptSubscribe()
    let call = Call(id: "1", invitees: [Invitee(user: "tom", state: .ringing)], deadlineMillis: wallMillis() - 700)
    try await node.answer(ListCalls.self, .calls(CallList(calls: [call])))
    let state = try await calls.states.reach { $0["1"]?.invitees[0].state == .timedOut }
    expectEqual(state.ringing, [])
  }
}
