/// The state behind a ``ChatList``.
@QuorateActor
final class ChatListModel {
  private static let key = "chats"
  private static let maxSaved = 200

  /// What is known since the cluster last reset the list.
  @QuorateActor private final class Listing {
    var chats: [String: Chat] = [:]
    /// An older page must not bring these back.
    var gone: Set<String> = []
    var totals = Totals()
    /// Where the next page begins, and the last chat before it as it was then.
    var next = ""
    var last: Chat?
    var pages = 1
    var isRefilling = true
    var isCurrent = true
  }

  private let context: Context
  private let scope: TaskScope
  private let shown: Observed<ChatList.State>
  private let pageSize: UInt32
  private let disappearing: DueTimer
  private var listing: Listing?
  private var wantedPages = 1

  init(context: Context, watch: ChatWatch, scope: TaskScope, shown: Observed<ChatList.State>, pageSize: UInt32) {
    self.context = context
    self.scope = scope
    self.shown = shown
    self.pageSize = pageSize
    disappearing = DueTimer(context: context, scope: scope)
    disappearing.onDue = { [weak self] in self?.show { _ in } }
    context.events.listen(during: scope) { event in
      switch event {
      case .chats(let change):
        self.take(change)
      case .connection(.disconnected), .connection(.ended):
        self.listing?.isCurrent = false
        shown.update { $0.current = false }
      default:
        break
      }
    }
    let started = Result { try watch.start(pageSize: pageSize, during: scope) }
    scope.launch {
      do {
        try await context.link.finish(try started.get(), as: WatchChats.self)
      } catch let error as QuorateError {
        shown.update { $0.error = error }
      }
    }
    scope.launch {
      guard let saved = await context.records.cached(ChatPage.self, forKey: Self.key), self.listing == nil else {
        return
      }
      self.show { ($0.chats, $0.totals) = (saved.chats, saved.totals ?? Totals()) }
    }
  }

  func loadMore() async throws {
    guard let list = listing, !list.next.isEmpty else { return }
    let cursor = list.next
    wantedPages = max(wantedPages, list.pages + 1)
    let page = try await context.link.call(ListChats(after: cursor, limit: pageSize))
    guard list.next == cursor else { return }
    // Events are newer than pages.
    for chat in page.chats where list.chats[chat.id] == nil && !list.gone.contains(chat.id) {
      list.chats[chat.id] = chat
    }
    (list.next, list.last) = (page.next, page.chats.last ?? list.last)
    list.pages += 1
    show(list)
  }

  private func take(_ change: ChatsChanged) {
    if change.reset {
      let list = Listing()
      (list.next, list.last) = (change.next, change.chats.last)
      listing = list
      scope.launch { await self.refill(list) }
    }
    guard let list = listing else { return }  // the event belongs to an earlier watch
    list.isCurrent = true  // a resumed watch begins without a reset
    for chat in change.chats { list.chats[chat.id] = chat }
    for id in change.gone { list.chats[id] = nil }
    list.gone.formUnion(change.gone)
    list.totals = change.totals ?? list.totals
    show(list)
  }

  /// Makes the list as long as it was before a reset, so that it does not shrink under the reader.
  private func refill(_ list: Listing) async {
    await context.events.reporting("reload the chat list") {
      while listing === list, !list.next.isEmpty, list.pages < wantedPages { try await loadMore() }
      return true
    }
    list.isRefilling = false
    show(list)
  }

  private func show(_ list: Listing) {
    guard list === listing, !list.isRefilling else { return }
    var chats = list.chats.values.sorted { $0.precedes($1) }
    // A chat beyond the loaded pages waits for those before it.
    if let last = list.last, !list.next.isEmpty { chats.removeAll { last.precedes($0) } }
    show { ($0.chats, $0.totals, $0.more, $0.current) = (chats, list.totals, !list.next.isEmpty, list.isCurrent) }
  }

  private func show(_ change: (inout ChatList.State) -> Void) {
    guard scope.isActive else { return }
    var state = shown.value
    change(&state)
    let now = context.serverMillis
    for index in state.chats.indices where state.chats[index].last?.due ?? .max <= now { state.chats[index].last = nil }
    disappearing.set(state.chats.compactMap { $0.last?.due }.min() ?? .max)
    let saved = ChatPage(chats: Array(state.chats.prefix(Self.maxSaved)), totals: state.totals)
    context.records.cache(saved, forKey: Self.key)
    shown.update { $0 = state }
  }
}

extension Chat {
  /// The cluster's order: pinned chats first, then the later activity, then the higher id.
  fileprivate func precedes(_ other: Chat) -> Bool {
    if pinned != other.pinned { return pinned }
    if activeMillis != other.activeMillis { return activeMillis > other.activeMillis }
    return other.conversation.utf8.lexicographicallyPrecedes(conversation.utf8)
  }
}
