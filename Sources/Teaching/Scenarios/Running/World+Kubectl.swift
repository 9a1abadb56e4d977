import Kubectl
import Basics
import Engine
import KubeAPI

extension World {
  /// Runs a command, advancing virtual time until it finishes or `span` has passed.
  ///
  /// - Parameter willSend: called just before each request is applied to the world.
  public mutating func run(
    _ invocation: inout KubectlInvocation, for span: Span,
    willSend: (APIRequest, World) -> Void = { _, _ in }
  ) {
    let deadline = now + span
    var waiting: [(at: Tick, outgoing: KubectlInvocation.Outgoing)] = []
    var open: [(id: UInt64, token: Int)] = []
    while true {
      waiting += invocation.takeRequests(seed: spec.seed).map { (now + $0.delay, $0) }
      waiting.removeAll { entry in
        guard entry.at <= now else { return false }
        willSend(entry.outgoing.request, self)
        // Applying a request never throws; errors arrive in the response.
        if case .some(.some(let id)) = try? apply(.request(entry.outgoing.request)) {
          if entry.outgoing.request.verb == .watch {
            invocation.watchNumber = id
          } else {
            open.append((id, entry.outgoing.token))
          }
        }
        return true
      }
      if invocation.isFinished || invocation.draft != nil || now >= deadline { return }
      step(through: min(deadline, waiting.map(\.at).min() ?? deadline))
      open.removeAll { entry in
        guard let answer = takeAnswer(entry.id) else { return false }
        invocation.receive(entry.token, answer, now: wallClock)
        return true
      }
      if let number = invocation.watchNumber, let batch = takeWatchEvents(number) {
        invocation.follow(batch, now: wallClock)
      }
    }
  }
}
