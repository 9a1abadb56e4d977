import Basics
import Engine
import Inspection
import KubeAPI

/// The field that the user has changed, with the place where it acts.
package enum SubjectSketch: Sendable {
  /// A workload that a Service selects, or has selected.
  package struct Target: Sendable {
    package let workload: ObjectReference
    /// Its pods' values for the selector's keys.
    package let labels: String
    package let hasEndpoints: Bool
  }

  case service(ObjectReference, selector: String, [Target])
  /// Who may still call a workload's pods.
  case policy(ObjectReference, admits: [String], ObjectReference)
  /// `image: nginx:1.27 → nginx:1.28`, from the longest form to the shortest, and where that has arrived.
  case fields(ObjectReference, forms: [String], effect: String?)

  private static let mostTargets: Int = 3

  /// - Parameter steps: those that have been shown since the user's.
  init?(_ subject: StorySubject, steps: [Step], in world: World) {
    let isAboutLabels =
      subject.fields.first.map { $0.path.contains("selector") || $0.path.contains("labels") }
      ?? true
    if isAboutLabels,
      let service = subject.service.flatMap({ world.object(.service, $0.key)?.service }),
      !service.spec.selector.isEmpty, subject.change?.object.kind != .pod
    {
      let targets = subject.workloads.sorted { $0.key.name < $1.key.name }.prefix(Self.mostTargets)
      self = .service(
        service.reference, selector: service.spec.selector.text,
        targets.map { Self.target($0, of: service, in: world) })
    } else if let policy = subject.objects.first(where: { $0.kind == .networkPolicy }),
      world.object(policy.kind, policy.key) != nil,
      let (workload, callers) = subject.workloads.lazy.compactMap({ workload in
        world.pods(of: workload).first.flatMap(AdmittedCallers(world: world).of).map {
          (workload, $0)
        }
      }).first
    {
      self = .policy(policy, admits: callers, workload)
    } else if let object = subject.change?.object, let first = subject.fields.first,
      first.path != "spec.replicas", first.path != "spec.unschedulable"
    {
      // The fields of a list's new item all have the same words.
      let both = [subject.fields.map(\.text).unique.prefix(2).joined(separator: ", ")]
      self = .fields(
        object.reference, forms: both + [first.text] + first.forms.prefix(2),
        effect: Self.effect(ofSettings: object, on: subject.workloads, steps: steps, in: world))
    } else {
      return nil
    }
  }

  private static func target(_ workload: ObjectReference, of service: Service, in world: World)
    -> Target
  {
    let pods = world.pods(of: workload)
    let template = world.object(workload.kind, workload.key)?.workload?.template.metadata.labels
    let labels = template ?? pods.first?.metadata.labels ?? StringMap()
    let selected = labels.entries.filter { service.spec.selector[$0.key] != nil }
    let slices = world.objects(.endpointSlice, in: service.key.namespace, prefix: service.key.name)
      .compactMap(\.endpointSlice).filter {
        $0.metadata.labels["kubernetes.io/service-name"] == service.key.name
      }
    let served = slices.flatMap(\.endpoints).filter { $0.ready != false }.compactMap(
      \.targetRef?.name)
    return Target(
      workload: workload,
      labels: selected.isEmpty
        ? labels.withoutAutomaticLabels.text
        : selected.map { "\($0.key)=\($0.value)" }.joined(separator: ","),
      hasEndpoints: pods.contains { served.contains($0.key.name) })
  }

  /// Which pods have the new content of a ConfigMap or a Secret, by what their kubelets have recorded.
  private static func effect(
    ofSettings object: APIObject, on workloads: [ObjectReference], steps: [Step], in world: World
  ) -> String? {
    guard [.configMap, .secret].contains(object.kind), let first = workloads.first else {
      return nil
    }
    let pods = workloads.flatMap(world.pods).filter(\.isActive)
    let mounting = pods.filter { pod in
      PodReference.all(in: pod.spec, namespace: pod.key.namespace).contains {
        $0.object == object.reference && $0.use == .files
      }
    }
    guard !mounting.isEmpty else {
      return "\(first.key.name) reads it only when a container starts"
    }
    let fresh = steps.filter {
      $0.kind == .updatesVolume(from: object.reference) || $0.kind.isCreation
    }
    .flatMap(\.pods)
    let updated = mounting.count { fresh.contains($0.key) }
    return
      "the new file is in \(updated) of the \(counted(mounting.count, "pod")) that \(mounting.count == 1 ? "mounts" : "mount") it"
  }
}

extension ClusterView {
  package func subject(of step: Step) -> StorySubject? { StorySubject(of: step, in: world) }

  package func sketch(of subject: StorySubject, after steps: [Step]) -> SubjectSketch? {
    SubjectSketch(subject, steps: steps, in: world)
  }
}
