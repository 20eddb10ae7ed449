/// The state behind a ``ChatList``.
@QuorateActor
final class ChatListModel: OpenList {
  /// What is known since the cluster last reset the list.
  @QuorateActor private final class Listing {
    var chats: [String: Chat] = [:]
    /// An older page must not bring these back.
    var gone: Set<String> = []
    var totals: Totals
    var more: Bool
    var cursor = ""
    /// Where the next page begins. A stored list does not know, and pages from the top.
    var next: String
    /// The list has no gaps up to this chat, as it was then.
    var last: Chat?
    var isRefilling = true
    var isCurrent = true

    init(_ span: ChatSpan, next: String = "") {
      self.next = next
      (totals, more, last) = (span.totals, span.more, span.chats.last)
      for chat in span.chats { chats[chat.id] = chat }
    }

    /// A chat beyond the loaded pages waits for those before it.
    var top: [Chat] { chats.values.filter { covers($0) } }

    func covers(_ chat: Chat) -> Bool { !more || last?.precedes(chat) != true }
  }

  private let context: Context
  private let cache: Cache
  private let actions: Actions
  private let outbox: OutboxModel
  private let prefetcher: Prefetcher?
  private let scope: TaskScope
  private let shown: Observed<ChatList.State>
  private let pageSize: UInt32
  private let disappearing: DueTimer
  /// As the cluster has it: without the user's actions, and with the previews whose time is over.
  private var span = ChatSpan()
  /// When the list was last saved, by the cluster's clock. The store lacks the previews that were due by then.
  private var savedMillis: Int64 = 0
  private var listing: Listing?
  /// Whether the first event continues the stored list, unless it is a reset.
  private var isResuming = false
  private var wantedCount: Int
  private var error: QuorateError?
  private var unsent: [UnsentRecord] = []
  /// The newest messages of the chats whose last one the user has hidden.
  private var earlier: [String: [Message]] = [:]
  private var isReadingEarlier = false

  init(engine: Engine, scope: TaskScope, shown: Observed<ChatList.State>, pageSize: UInt32, prefetch: Bool) {
    (context, cache, actions, outbox) = (engine.context, engine.cache, engine.actions, engine.outbox)
    prefetcher = prefetch && engine.context.records.hasStore ? engine.prefetcher : nil
    self.scope = scope
    self.shown = shown
    self.pageSize = pageSize
    wantedCount = Int(pageSize)
    disappearing = DueTimer(context: context, scope: scope)
    disappearing.onDue = { [weak self] in self?.showAndSave() }
    cache.views.add(self, during: scope)
    scope.launch { [watch = engine.chatWatch] in try await self.run(watch) }
  }

  var hasFailed: Bool { error != nil }
  var isCurrent: Bool { listing.map { $0.isCurrent && !$0.isRefilling } ?? false }
  var prefetchable: [Chat] { prefetcher != nil && isCurrent ? span.chats : [] }

  func loadMore() async throws {
    guard let list = listing, list.more else { return }
    wantedCount = max(wantedCount, list.top.count + 1)
    try await loadPage(of: list)
  }

  func reflects(_ actions: [ActionRecord]) -> Bool { span.overlaid(with: actions).chats == span.chats }

  func needs(_ unsent: Unsent) -> Bool {
    span.overlaid(with: [], unsent: [unsent.record], from: context.user).chats != span.chats
  }

  func showUnsent() { if outbox.unfailed != unsent, !span.chats.isEmpty { show() } }

  func show() {
    guard scope.isActive, !isReadingEarlier else { return }
    let all = actions.all
    let hidden = span.hiddenPreviews(by: all)
    earlier = earlier.filter { hidden.contains($0.key) }
    guard hidden.allSatisfy({ earlier[$0] != nil }) else { return readEarlier(of: hidden) }
    unsent = outbox.unfailed
    var visible = span.overlaid(with: all, earlier: earlier, unsent: unsent, from: context.user)
    let now = context.serverMillis
    visible.chats.removeDuePreviews(at: now)
    // The store still has a preview that the overlay hides or that fell due after the last save, so it needs the timer
    // too. A welcome can set the clock back.
    var stored = span.chats
    stored.removeDuePreviews(at: min(savedMillis, now))
    disappearing.set(min(visible.chats.nextDue, stored.nextDue))
    shown.update {
      ($0.chats, $0.totals, $0.more) = (visible.chats, visible.totals, listing != nil && span.more)
      ($0.current, $0.error) = (isCurrent, error)
    }
    cache.views.changed.notify()
  }

  /// The list waits for them, so that no preview is blank in between.
  private func readEarlier(of conversations: [String]) {
    isReadingEarlier = true
    scope.launch { [self] in
      earlier = await cache.newestMessages(of: conversations)
      isReadingEarlier = false
      show()
    }
  }

  private func run(_ watch: ChatWatch) async throws {
    try await actions.waitUntilRead()
    if let saved = await cache.chats.read() {
      span = saved
      showAndSave()  // a preview may have disappeared
    }
    try Task.checkCancellation()
    context.events.listen(during: scope) { [self] event in
      switch event {
      case .chats(let change):
        take(change)
      case .connection(.disconnected), .connection(.ended):
        listing?.isCurrent = false
        if shown.value.current { show() }
      default:
        break
      }
    }
    do {
      let call: PendingCall
      (call, isResuming) = try watch.start(pageSize: pageSize, from: span, during: scope)
      try await context.link.finish(call, as: WatchChats.self)
    } catch let failure as QuorateError {
      error = failure
      show()
    }
  }

  /// Reads until the list is longer. Concurrent calls add one page together.
  private func loadPage(of list: Listing) async throws {
    let before = list.last
    while list.more, list.last == before {
      let cursor = list.next
      let page = try await context.link.call(ListChats(after: cursor, limit: pageSize))
      guard list.more, list.next == cursor else { continue }
      // Events are newer than pages.
      for chat in page.chats where list.chats[chat.id] == nil && !list.gone.contains(chat.id) {
        list.chats[chat.id] = chat
      }
      if let last = page.chats.last, before == nil || !list.covers(last) { list.last = last }
      (list.next, list.more) = (page.next, !page.next.isEmpty)
    }
    show(list)
  }

  private func take(_ change: ChatsChanged) {
    let old = listing
    if change.reset {
      listing = Listing(ChatSpan(chats: change.chats, more: !change.next.isEmpty), next: change.next)
    } else if old == nil, isResuming {
      listing = Listing(span)
    }
    guard let list = listing else { return }  // the event belongs to an earlier watch
    (list.isCurrent, list.cursor) = (true, change.cursor)  // a resumed watch begins without a reset
    for chat in change.chats { list.chats[chat.id] = chat }
    for id in change.gone { list.chats[id] = nil }
    list.gone.formUnion(change.gone)
    list.totals = change.totals ?? list.totals
    if list === old { show(list) } else { scope.launch { await self.refill(list) } }
  }

  /// Reads as far as the list went before a reset, so that it does not shrink under the reader.
  private func refill(_ list: Listing) async {
    await context.events.reporting("reload the chat list") {
      while listing === list, list.more, isShort(list) { try await loadPage(of: list) }
      return true
    }
    list.isRefilling = false
    show(list)
  }

  private func isShort(_ list: Listing) -> Bool {
    let lacksEnd = span.chats.last.map { !list.covers($0) } ?? false
    return list.top.count < max(wantedCount, lacksEnd ? span.chats.count + StoredChats.maxSaved : 0)
  }

  private func show(_ list: Listing) {
    guard list === listing, !list.isRefilling else { return }
    let chats = list.top.sorted { $0.precedes($1) }
    span = ChatSpan(chats: chats, totals: list.totals, more: list.more, cursor: list.cursor)
    showAndSave()
    prefetcher?.noteChange()
  }

  private func showAndSave() {
    savedMillis = context.serverMillis
    if scope.isActive { cache.chats.put(span) }
    show()
  }
}

extension Chat {
  /// The cluster's order: pinned chats first, then the later activity, then the higher id.
  func precedes(_ other: Chat) -> Bool {
    if pinned != other.pinned { return pinned }
    if activeMillis != other.activeMillis { return activeMillis > other.activeMillis }
    return other.conversation.utf8.lexicographicallyPrecedes(conversation.utf8)
  }
}
