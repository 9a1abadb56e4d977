import Engine
import Inspection
import KubeAPI

/// Why an object does not exist, where a controller should have made it or what it needs.
package struct AbsenceDiagnosis {
  private static let scannedRecords: Int = 20_000

  private let world: World

  package init(_ world: World) { self.world = world }

  /// The controller that makes this object in every namespace; nil for any other object.
  package func maker(of object: ObjectReference) -> String? {
    guard let namespace = world.object(.namespace, ObjectKey(name: object.key.namespace)),
      namespace.metadata.deletionTimestamp == nil
    else { return nil }
    return switch (object.kind, object.key.name) {
    case (.serviceAccount, "default"): "serviceaccount-controller"
    case (.configMap, "kube-root-ca.crt"): "root-ca-certificate-publisher-controller"
    default: nil
    }
  }

  /// The ServiceAccount for want of which a pod was refused, if it is still missing.
  package func missingAccount(of pod: ObjectReference) -> ObjectReference? {
    guard pod.kind == .pod else { return nil }
    let last = world.trace.newest(1, scanning: Self.scannedRecords) {
      $0.record.note.subject == pod
    }
    guard case .requestRefused(_, _, let message, _)? = last.first?.record.note.reason,
      case .noServiceAccount(let name)? = Complaint(message)
    else { return nil }
    let key = ObjectKey(namespace: pod.key.namespace, name: name)
    return world.object(.serviceAccount, key) == nil ? ObjectReference(.serviceAccount, key) : nil
  }

  func whyMissing(_ object: ObjectReference, _ chain: RequirementChain) -> WhyNot {
    guard let account = missingAccount(of: object) else {
      let noun = object.kind == .pod ? object.kind.singular : object.kind.kind
      guard let idle = idleMaker(of: object) else { return chain.notFound(noun) }
      return chain.blocked(Obstacle.missing(kind: noun).long, because: idle)
    }
    let lack = Obstacle.missing(kind: "ServiceAccount " + account.key.name)
    guard let idle = idleMaker(of: account) else {
      return chain.blocked("the pod was refused", behind: lack)
    }
    return chain.blocked("the pod was refused: " + lack.long, because: idle)
  }

  private func idleMaker(of object: ObjectReference) -> WhyNot? {
    let answer = maker(of: object).map(ControllerDiagnosis(world).whyNotActing)
    return answer?.isFailing == true ? answer : nil
  }
}
