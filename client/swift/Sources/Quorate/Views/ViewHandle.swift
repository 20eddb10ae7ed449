/// The state of a view that can end.
protocol ViewState: Sendable {
  var error: QuorateError? { get set }
}

/// What all views share: a state that any thread may read, and a model on the actor that keeps it current.
///
/// The model's tasks hold the model but not the handle, so releasing the view ends them.
final class ViewHandle<State: ViewState, Model: Sendable>: Sendable {
  private let client: Client
  private let shown: Observed<State>
  private let running: Confined<(scope: TaskScope, model: Model)>

  init(
    _ client: Client, _ initial: State, makeModel: @escaping @QuorateActor (Engine, TaskScope, Observed<State>) -> Model
  ) {
    let shown = Observed(initial)
    self.client = client
    self.shown = shown
    running = Confined { [engine = client.engine] in
      let context = engine.value.context
      let scope = context.scope.makeChild()
      scope.onCancel {
        if let ended = context.link.ended { shown.update { $0.error = ended } }
        shown.finish()
      }
      return (scope, makeModel(engine.value, scope, shown))
    }
  }

  deinit { close() }

  var state: State { shown.value }

  var states: AsyncStream<State> { shown.values(retaining: self) }

  @QuorateActor func use<Output: Sendable>(_ work: @QuorateActor (Model) async throws -> Output) async throws -> Output
  {
    defer { withExtendedLifetime(self) {} }
    let (scope, model) = running.current
    guard scope.isActive else { throw client.error ?? .closedByCaller }
    return try await work(model)
  }

  /// Runs work later, unless the view is closed by then.
  func post(_ work: @escaping @QuorateActor (Model) -> Void) {
    running.post { if $0.scope.isActive { work($0.model) } }
  }

  func close() { running.post { $0.scope.cancel() } }
}
