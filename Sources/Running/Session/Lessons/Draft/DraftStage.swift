import Basics
import Engine
import Inspection
import KubeAPI
import KubeRegistry
import Lessons
import Story

/// The stage of a drafted act: its subject, and those who act on it.
struct DraftStage {
  typealias Part = Scene.Stage.Part

  private(set) var parts: [Part] = []
  private var masters: [String] = []
  /// At most as many as a small screen can draw.
  let workloads: [ObjectReference]
  /// The Service in front of the first of them.
  let service: ObjectKey?
  /// The worker that the user has acted on.
  let node: String?
  /// What the user has acted on, if the stage cannot draw it.
  private(set) var undrawn: [ObjectReference] = []
  /// Whether the output of the user's commands is shown, which names those.
  var showsOutput: Bool = false
  private let machineNames: [String]

  private static let mostWorkloads: Int = 3
  private static let topics: [(kind: ResourceKind, part: Part)] = [
    (.configMap, .configmaps), (.secret, .secrets), (.serviceAccount, .serviceaccounts),
    (.persistentVolumeClaim, .claims), (.podDisruptionBudget, .budgets),
    (.horizontalPodAutoscaler, .autoscalers), (.resourceQuota, .quotas),
    (.networkPolicy, .networkpolicies), (.ingress, .ingresses),
  ]

  /// - Parameters:
  ///   - actions: the user's steps.
  ///   - reactions: all that follows from them.
  ///   - last: the stage of the act before. An act on a machine goes on with its workloads.
  init(actions: [Step], reactions: [Step], start: World, end: World, after last: DraftStage?) {
    let subjects = actions.flatMap {
      [StorySubject(of: $0, in: start), StorySubject(of: $0, in: end)]
    }.compactMap(\.self)
    let subjectObjects = subjects.flatMap(\.objects).unique
    let isAboutCluster = subjects.isEmpty
    let acted = reactions.flatMap(\.parts).flatMap(\.pods).compactMap {
      end.lastKnown(ObjectReference(.pod, $0))
    }
    var related = subjects.flatMap(\.workloads)
    if isAboutCluster || related.isEmpty { related += acted.map(end.workload(of:)) }
    node = subjectObjects.first { $0.kind == .node }?.key.name
    if related.isEmpty, node != nil { related = last?.workloads ?? [] }
    let touchesMasters = actions.flatMap(\.parts).contains { step in
      step.subjects.contains { $0.kind == .node && end.host(named: $0.key.name)?.role != .worker }
    }
    let isFault = actions.contains { if case .injectsFault = $0.kind { true } else { false } }
    // The point of a lost master, or of any fault, is what becomes of the application.
    if related.isEmpty, touchesMasters || isFault {
      related = start.userObjects(.pod).map(start.workload(of:))
    }
    let drawable = related.unique.filter { Scene.Stage.workloadKinds.contains($0.kind) }
    let served = { (workload: ObjectReference) in
      [end, start].lazy.compactMap { Self.service(before: workload, in: $0) }.first
    }
    // Those that users call come first.
    workloads = Array(
      (drawable.filter { served($0) != nil } + drawable).unique.prefix(Self.mostWorkloads))
    service = workloads.first.flatMap(served)
    machineNames = end.spec.machines.map(\.name)
    let all = (actions + reactions).flatMap(\.parts)
    if touchesMasters || all.contains(where: \.isElection) {
      parts = [
        .masters, .apiServer, .etcd, .scheduler, .controllerManager, .raft, .leaders, .members,
      ]
    } else if all.contains(where: { $0.kind == .evictionRefused }) {
      parts = [
        .workers, .scheduler, .controllerManager, .kubelet, .nodeStatus, .workloads, .decision,
      ]
    } else if isAboutCluster && (isFault || !reactions.isEmpty)
      || all.contains(where: \.needsMachines)
      || subjectObjects.contains(where: { $0.kind == .node })
    {
      masters = ["kube-controller-manager", "kube-scheduler"].flatMap(start.leaders(of:)).unique
      parts = [
        .workers, .apiServer, .scheduler, .controllerManager, .kubelet, .nodeStatus, .workloads,
      ]
    } else {
      var kinds = subjectObjects.map(\.kind)
      let quotas = workloads.flatMap { end.objects(.resourceQuota, in: $0.key.namespace) }
      if !quotas.isEmpty { kinds.append(.resourceQuota) }
      let pods = workloads.flatMap { start.pods(of: $0) + end.pods(of: $0) }
      if pods.contains(where: { !$0.claims.isEmpty }) { kinds.append(.persistentVolumeClaim) }
      parts =
        [.application, .decision] + Self.topics.filter { kinds.contains($0.kind) }.map(\.part)
    }
    if service != nil { parts.append(.requests) }
    if subjects.contains(where: \.changesLabels) { parts.append(.labels) }
    undrawn = subjectObjects.filter { object in
      let owner = start.object(object.kind, object.key).map(start.workload(of:)) ?? object
      // A pod that a workload has made has another name in the next run.
      let isGenerated = object.kind == .pod && owner != object && owner.kind != .statefulSet
      return object.kind != .node && !isGenerated && !(workloads.contains(owner) && hasWorkloads)
    }
  }

  private static func service(before workload: ObjectReference, in world: World) -> ObjectKey? {
    let pods = world.pods(of: workload)
    let services = world.objects(.service, in: workload.key.namespace).compactMap(\.service)
    // A headless Service has no address that could take requests.
    return services.first {
      !$0.spec.isHeadless && !$0.spec.selector.isEmpty && pods.contains(where: $0.selects)
    }?.key
  }

  var withoutUndrawn: DraftStage {
    var stage = self
    stage.undrawn = []
    return stage
  }

  private var hasWorkloads: Bool { parts.contains(.application) || parts.contains(.workloads) }
  var isAboutControlPlane: Bool { parts.contains(.members) }

  /// Nil without a Service.
  func servedShare(in world: World) -> ServedShare? {
    guard let service, world.object(.service, service) != nil else { return nil }
    return world.traffic(to: [service], requests: 100).first.map {
      ServedShare(percent: $0.succeeded)
    }
  }

  /// The items of `stage`, with the components that an opening text is about.
  func items(for opening: String) -> [String] {
    let named = Glossary.terms(in: opening, among: Glossary.all).compactMap(\.part)
    let listed = hasWorkloads ? workloads.map { "\($0.kind.singular)/\($0.key.name)" } : []
    return masters + (parts + named).unique.map(\.rawValue) + listed
  }

  /// Whether a picture of it has all that the text names.
  func shows(allIn text: String, worlds: [World]) -> Bool {
    let drawn = hasWorkloads ? workloads.map(\.key.name) : []
    return NamedObject.all(in: text, worlds: worlds).allSatisfy { object in
      if machineNames.contains(object.name) {
        let isWorker = worlds.first?.host(named: object.name)?.role == .worker
        return masters.contains(object.name) || parts.contains(isWorker ? .workers : .masters)
      }
      if showsOutput,
        undrawn.contains(where: { $0.key.name == object.name && $0.kind.kind == object.noun })
      {
        return true
      }
      let isOrdinal = object.noun == "Pod" && drawn.contains { object.name.dropLast() == $0 + "-" }
      guard object.noun == "Service", !object.kindWords.isEmpty else {
        return drawn.contains(object.name) && object.kindWords.isEmpty || isOrdinal
      }
      return parts.contains(.application) && service?.name == object.name
    }
  }
}

extension Step {
  fileprivate var needsMachines: Bool {
    switch kind {
    case .writes(.evict), .findsNoNode, .preempts, .evicts, .marksNotReady, .rejectsPod: true
    default: actor == Actor(controller: "daemonset")
    }
  }
}
