/// A session has one watch of people. This keeps it at the union of all interests, and holds its results.
@QuorateActor
final class PeopleWatch {
  /// Whom one ``People`` wants watched.
  @QuorateActor final class Interest {
    fileprivate let friends: Bool
    fileprivate let shown: Observed<People.State>
    fileprivate var users: Set<String> = []

    fileprivate init(friends: Bool, shown: Observed<People.State>) {
      self.friends = friends
      self.shown = shown
    }
  }

  private let context: Context
  private var interests: [Interest] = []
  private var known: [String: Person] = [:]
  /// Those whom the current session has reported.
  private var reported: Set<String> = []
  private var isShowScheduled = false

  init(context: Context) {
    self.context = context
    context.events.listen(during: context.scope) { event in
      if case .person(let person) = event { self.take(person) }
      if case .connection(.connected) = event { self.dropFormerFriends() }
    }
  }

  func open(friends: Bool, shown: Observed<People.State>, during scope: TaskScope) -> Interest {
    let interest = Interest(friends: friends, shown: shown)
    interests.append(interest)
    shown.update { $0.people = known }
    send(WatchPeople(friends: watchesFriends, reportUnwatched: true))
    scope.onCancel { self.release(interest) }
    return interest
  }

  func add(_ users: [String], to interest: Interest) {
    let fresh = users.filter { !$0.isEmpty && interest.users.insert($0).inserted }
    for some in fresh.chunks(of: Watches.usersAtOnce) {
      let started = Result { try context.link.start(WatchPeople(add: some)) }
      context.scope.launch { [context] in
        do {
          try await context.link.finish(try started.get(), as: WatchPeople.self)
        } catch {
          interest.users.subtract(some)  // they can be added again
          context.events.report(error, doing: "watch people")
        }
      }
    }
  }

  func remove(_ users: [String], from interest: Interest) {
    let unnamed = users.filter { interest.users.remove($0) != nil && !isNamed($0) }
    // Only the node knows who stays watched as a friend. It reports the others as unwatched.
    if !watchesFriends { forget(unnamed) }
    for some in unnamed.chunks(of: Watches.usersAtOnce) { send(WatchPeople(remove: some)) }
  }

  private var watchesFriends: Bool { interests.contains { $0.friends } }

  private func isNamed(_ user: String) -> Bool {
    user == context.user || interests.contains { $0.users.contains(user) }
  }

  private func send(_ request: WatchPeople) { context.link.startInBackground(request, doing: "watch people") }

  private func release(_ interest: Interest) {
    interests.removeAll { $0 === interest }
    if !watchesFriends { forget(Array(known.keys)) }
    guard !interests.isEmpty else { return send(WatchPeople(clear: true, friends: false)) }
    remove(Array(interest.users), from: interest)
    if interest.friends, !watchesFriends { send(WatchPeople(friends: false)) }
  }

  private func take(_ person: Person) {
    guard !person.unwatched else { return forget([person.user]) }
    known[person.user] = person
    reported.insert(person.user)
    show()
  }

  /// Forgets those of the users whom no interest names.
  private func forget(_ users: [String]) {
    for user in users where !isNamed(user) {
      known[user] = nil
      reported.remove(user)
    }
    show()
  }

  /// A frame can have a thousand people, which make one state.
  private func show() {
    guard !isShowScheduled else { return }
    isShowScheduled = true
    context.scope.launch { [self] in
      isShowScheduled = false
      for interest in interests { interest.shown.update { $0.people = known } }
    }
  }

  /// A new session does not know what the client holds, so it reports no friendship that ended before it began.
  private func dropFormerFriends() {
    reported = []
    let unnamed = known.keys.filter { !isNamed($0) }
    guard watchesFriends else { return forget(unnamed) }
    context.link.session?.scope.launch { [self] in
      for some in unnamed.chunks(of: Watches.usersAtOnce) {
        let page = await context.events.reporting("check friends") {
          try await context.link.call(GetPeople(users: some))
        }
        let former = page?.people.filter { $0.contact?.friend != true && !reported.contains($0.user) }
        forget(former?.map(\.user) ?? [])
      }
    }
  }
}
