import Basics
import KubeAPI

/// One round of a control loop: what woke it, what it compared, and what came of that.
///
/// Most passes do nothing, and so leave no record in the trace. No behaviour depends on a pass.
public struct Pass: Sendable {
  public enum Action: Sendable, Equatable {
    case writes(APIRequest.Verb, ObjectReference)
    case updatesStatus(of: ObjectReference)
    case callsCloud
    case rewritesRules
    /// The kubelet mounts the pod's volumes, or has its sandbox made.
    case setsUpPod
    case startsContainer(String)
    case stopsContainer(String)
    case stopsPod

    /// Nil for a read.
    init?(_ request: APIRequest) {
      guard request.isMutating else { return nil }
      let target = ObjectReference(request.kind, request.key)
      self =
        request.subresource == .status ? .updatesStatus(of: target) : .writes(request.verb, target)
    }
  }

  public enum Wait: Sendable, Equatable {
    case controller(WaitReason)
    case network
    case initContainer(String)
    /// With the reason in the container's status.
    case container(String, reason: String)
  }

  /// Nil for the scheduler, a kubelet and kube-proxy.
  public let controller: String?
  /// Nil for a periodic pass over all objects.
  public let subject: ObjectReference?
  /// The subject, as the cache had it.
  public var reconciled: APIObject?
  public var sightings: [Sighting] = []
  public var comparison: Basis.Comparison?
  /// What it asked for. Unless there is a `failure`, none of it was refused.
  public var actions: [Action] = []
  public var wait: Wait?
  public var failure: String?
  /// The time that its calls took. It is zero if the pass does not wait for answers.
  public var duration: Span = .zero

  public init(of controller: String? = nil, on subject: ObjectReference?) {
    self.controller = controller
    self.subject = subject
  }
}

extension ControllerContext {
  /// Gives the figures of the pass under way, whether or not it acts on them.
  public mutating func compare(_ comparison: @autoclosure () -> Basis.Comparison?) {
    guard recordsSightings else { return }
    let figures = comparison()
    updatePass { $0.comparison = figures }
  }

  /// For a controller that has judged an object while it observed a change, and now waits.
  public mutating func endPass(
    on subject: ObjectReference, _ outcome: ReconcileOutcome,
    comparing comparison: Basis.Comparison?
  ) {
    guard let observed else { return }
    var pass = Pass(of: lanes[lane].name, on: subject)
    pass.reconciled = self[subject.kind][subject.key]
    pass.sightings = [observed]
    pass.comparison = comparison
    if case .waiting(let reason) = outcome { pass.wait = .controller(reason) }
    effects.end(pass)
  }

  mutating func updatePass(_ change: (inout Pass) -> Void) {
    if let key {
      _ = lanes[lane].running.modify(key) { change(&$0.pass) }
    } else if var pass = periodicPass.take() {
      change(&pass)
      periodicPass = pass
    }
  }
}
