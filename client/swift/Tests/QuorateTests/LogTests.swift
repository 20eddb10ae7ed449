import Foundation
import XCTest

@testable import Quorate

final class LogTests: XCTestCase {
  private let node = FakeNode()

  func testGapsAreReadAndDuplicatesDropped() async throws {
    let talk = try node.client().conversation("c")
    async let opening = talk.subscribe(after: 0)
    try await node.acceptSubscribe()
    let log = try await opening
    async let offsets = log.prefix(8).reduce(into: [UInt64]()) { $0.append($1.offset) }
    node.push(Events(logs: [batch(1...2), batch(2...2), batch(5...6)]))
    let read = try await node.answer(ReadLog.self, .log(batch(3...5)))
    expectEqual([read.after, read.atLeastOffset], [2, 4])
    node.push(Events(logs: [LogBatch(log: LogRef(conversation: "c"), after: 6, upto: 7, behind: true)]))
    try await node.answer(ReadLog.self, .log(batch(7...7)))
    var last = batch(8...8)
    last.ended = true
    node.push(Events(logs: [last]))
    expectEqual(try await offsets, Array(1...8))
    await expectError(.notMember) { try await log.next() }
  }

  func testSlowReaderLosesNothingAndResubscribes() async throws {
    let talk = try node.client().conversation("c")
    async let opening = talk.subscribe(after: 0)
    try await node.acceptSubscribe()
    let log = try await opening
    node.push(Events(logs: [batch(1...600), batch(601...610)]))
    node.breakConnection()
    expectEqual(try await node.acceptSubscribe().after, 600)
    async let count = log.prefix(610).reduce(0) { count, _ in count + 1 }
    try await node.answer(ReadLog.self, .log(batch(601...610)))
    expectEqual(try await count, 610)
    expectEqual(log.position, 610)
    log.close()
    expectEqual(try await log.next(), nil)
    try await node.answer(Unsubscribe.self)
  }

  func testMessageStreamPausesAndResumes() async throws {
    let client = try node.client()
    async let opening = client.messages()
    let first = try await node.answer(WatchMessages.self)
    node.push(Events(messages: NewMessages(cursor: "start", stream: first.stream)))
    let stream = try await opening
    expectEqual(stream.cursor, "start")
    await expectError(.exists) { try await client.messages() }
    let large = Message(body: Data(count: 4 << 20))
    node.push(Events(messages: NewMessages(messages: [large], cursor: "large", stream: first.stream)))
    expectEqual(try await node.answer(WatchMessages.self).stop, true)
    node.push(Events(messages: NewMessages(messages: [message(1)], cursor: "late", stream: first.stream)))
    expectEqual([try await stream.next()?.cursor, try await stream.next()?.cursor], ["start", "large"])
    expectEqual(try await node.answer(WatchMessages.self).resume, "large")
    withExtendedLifetime(stream) {}
  }
}
