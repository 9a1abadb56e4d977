import Basics
import Engine
import KubeAPI

/// What a step's actor saw and compared, as it was recorded. It never changes.
package final class StepGrounds: Sendable, Equatable {
  /// The record of the decision, or of the write if that carries the decision.
  let note: Note
  package let comparison: Basis.Comparison?
  /// What the step's write did to its object.
  let written: ObjectChange?
  package let circumstances: Circumstances?

  init(
    _ note: Note, comparing comparison: Basis.Comparison?, _ circumstances: Circumstances?,
    written: ObjectChange?
  ) {
    self.note = note
    self.comparison = comparison
    self.circumstances = circumstances
    self.written = written
  }

  /// The same, once the decision's write has been stored.
  func carriedOut(by write: Note) -> StepGrounds {
    StepGrounds(note, comparing: comparison, circumstances, written: write.circumstances?.change)
  }

  /// The changes that have woken the actor, oldest first.
  package var sights: [Sight] { circumstances?.sightings.compactMap(Sight.init) ?? [] }
  /// The pods that an autoscaler has settled on, or the evictions that a budget now allows.
  package var decidedNumber: Int? {
    switch note.decision {
    case .scales(_, let number, _)?, .allowsEvictions(let number, _)?: number
    case .putsOffScaling(_, _, _, let scaling)?: scaling.current
    default: nil
    }
  }
  /// The container that has exited, been restarted or been probed.
  var container: String? {
    switch note.reason {
    case .containerExited(let name, _, _, _), .pod(.restarted(let name, _)),
      .pod(.probeDecided(let name, _, _, _, _)):
      name
    default: nil
    }
  }

  var etcd: Circumstances.EtcdState? { circumstances?.etcd }

  func objects(in world: World) -> RecordedObjects { RecordedObjects(circumstances, in: world) }

  package static func == (first: StepGrounds, second: StepGrounds) -> Bool {
    first.note.reason == second.note.reason && first.comparison == second.comparison
  }
}

/// The objects that a record mentions, as they were when it was made.
struct RecordedObjects {
  /// Nil if they were not recorded, as in a large cluster. The present then stands in for them.
  private let recorded: [APIObject]?
  private let world: World

  init(_ circumstances: Circumstances?, in world: World) {
    let reconciled = [circumstances?.reconciled].compactMap(\.self)
    recorded =
      world.isPlanted(.stepsReadThePresent) ? nil : circumstances?.objects.map { $0 + reconciled }
    self.world = world
  }

  subscript(reference: ObjectReference) -> APIObject? {
    guard let recorded else { return world.lastKnown(reference) }
    return recorded.first { $0.reference == reference }
  }

  func pod(_ key: ObjectKey) -> Pod? { self[ObjectReference(.pod, key)]?.pod }

  func all(_ kind: ResourceKind, in namespace: String) -> [APIObject] {
    guard let recorded else { return world.objects(kind, in: namespace) }
    return recorded.filter { $0.kind == kind && $0.key.namespace == namespace }
  }

  func pods(of deployment: ObjectReference) -> [Pod] {
    guard recorded != nil else { return world.pods(of: deployment) }
    return all(.pod, in: deployment.key.namespace).compactMap(\.pod).filter {
      target($0.reference).workload == deployment.key.name
    }
  }

  /// An object with the name of its workload.
  func target(_ reference: ObjectReference) -> Step.Target {
    guard reference.kind == .pod || reference.kind == .replicaSet, let object = self[reference]
    else { return Step.Target(reference) }
    let workload = object.workload { self[$0] }
    return Step.Target(reference, of: workload == reference ? nil : workload.key.name)
  }

  func targets(ofPods keys: [ObjectKey]) -> [Step.Target] {
    keys.map { target(ObjectReference(.pod, $0)) }
  }

  /// Which of its Deployment's templates a pod has; nil unless there have been several.
  func version(ofPod reference: ObjectReference) -> Int? {
    func owner(of object: APIObject?, _ kind: ResourceKind) -> APIObject? {
      guard let owner = object?.metadata.controller, owner.kind == kind.kind else { return nil }
      return self[
        ObjectReference(kind, ObjectKey(namespace: reference.key.namespace, name: owner.name))]
    }
    guard let set = owner(of: self[reference], .replicaSet),
      let deployment = owner(of: set, .deployment)
    else { return nil }
    return max(deployment.rolloutRevision, set.rolloutRevision) > 1 ? set.rolloutRevision : nil
  }
}

extension Circumstances {
  /// The objects of a kind among the inputs of the decision.
  func namesRead(of kind: ResourceKind) -> [String] {
    (basis?.inputs ?? []).compactMap(\.object).filter { $0.kind == kind }.map(\.key.name)
  }
}
