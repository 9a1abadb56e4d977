import Basics
import Engine
import Explain
import KubeAPI
import MVCC
import Troubleshooting

/// The fewest replicas that an autoscaler leaves a workload while it has work.
struct ReplicaFloor: Sendable {
  let workload: WorkloadName
  /// At least 1, because a workload without pods has nothing to lose.
  let replicas: Int
  /// Nil for an autoscaler that is not simulated.
  let autoscaler: HorizontalPodAutoscaler?

  private static let kedaPrefix: String = "/registry/keda.sh/scaledobjects/"

  /// Reads a HorizontalPodAutoscaler or KEDA's ScaledObject. Nil for any other object.
  init?(_ json: JSONValue, namespace: String, autoscaler: HorizontalPodAutoscaler? = nil) {
    guard let spec = json["spec"], let target = spec["scaleTargetRef"] else { return nil }
    workload = WorkloadName(
      namespace: namespace, kind: target["kind"]?.stringValue ?? "Deployment",
      name: target.string("name"))
    let minimum = spec["idleReplicaCount"] ?? spec["minReplicaCount"] ?? spec["minReplicas"]
    replicas = max(Int(Int32(clamping: minimum?.integerValue ?? 1)), 1)
    self.autoscaler = autoscaler
  }

  static func all(in world: World) -> [ReplicaFloor] {
    let stored = try? world.store?.range(RangeRequest(prefix: Key(kedaPrefix), serializable: true))
    let scaledObjects = (stored?.kvs ?? []).compactMap { StoredObject.object(in: $0.value) }
    let autoscalers = world.objects(.horizontalPodAutoscaler)
    return autoscalers.compactMap {
      ReplicaFloor($0.json(), namespace: $0.key.namespace, autoscaler: HorizontalPodAutoscaler($0))
    } + scaledObjects.compactMap { ReplicaFloor($0.json(), namespace: $0.key.namespace) }
  }

  /// Sets the autoscaler's range. Nil if it is not simulated.
  func patch(_ range: ClosedRange<Int>) -> Command? {
    autoscaler?.object.reference.patchSpec(
      #""minReplicas":\#(range.lowerBound),"maxReplicas":\#(range.upperBound)"#)
  }
}

extension Baseline {
  func floors(of workload: Workload) -> [ReplicaFloor] {
    floors.filter { $0.workload == workload.name }
  }

  /// Nil for a workload without a replica count.
  func fewestReplicas(of workload: Workload) -> Int? {
    floors(of: workload).map(\.replicas).min() ?? workload.controller.flatMap(world.desiredReplicas)
  }

  /// The same cluster with each autoscaled workload held at its minimum. Nil if all are there already.
  func atMinimum(isCancelled: () -> Bool) -> Baseline? {
    var scaled = world
    var counts: [String] = []
    var refused: [Unjudged] = []
    for workload in workloads {
      let floors = floors(of: workload)
      guard let controller = workload.controller, !workload.isDaemonSet,
        let count = floors.map(\.replicas).min(), world.desiredReplicas(of: controller) != count
      else { continue }
      let commands =
        floors.compactMap { $0.patch(count...count) }
        + [controller.patchSpec(#""replicas":\#(count)"#)]
      counts.append("\(workload.name.text) with \(counted(count, "replica"))")
      if Repair(commands).apply(to: &scaled) { continue }
      refused.append(
        Unjudged(
          workload: workload.name, reason: "The cluster refused to scale it.",
          accepted: workload.annotations.acceptance(of: "start")))
    }
    guard !counts.isEmpty else { return nil }
    scaled.advance(to: scaled.now + .seconds(2))
    scaled.comeToRest(isCancelled: isCancelled)
    var baseline = Baseline(scaled, allowances: allowances)
    baseline.unjudged += refused
    baseline.scaling = counts.listed(limit: 5)
    return baseline
  }

  /// The worse result of a failure here and at the autoscalers' minimum. Nil if it was cancelled.
  func outcome(
    of failure: SingleFailure, lasting span: Span, minimum: Baseline?, isCancelled: () -> Bool
  ) -> Outcome? {
    var trial = Trial(failure, from: self, lasting: span)
    var outcome = trial.run(isCancelled: isCancelled)
    guard let minimum else { return outcome }
    trial = Trial(failure, from: minimum, lasting: span)
    guard let other = trial.run(isCancelled: isCancelled) else { return nil }
    outcome?.add(other, cause: minimum.scalingCause)
    return outcome
  }

  /// The line that tells a result of `atMinimum` from the others.
  var scalingCause: String? {
    scaling.map { "This happens at the autoscalers' minimum: \($0)." }
  }
}

extension Outcome {
  /// Adds what the same failure does at the autoscalers' minimum. Of two findings about one thing,
  /// both stay unless one is as bad in every way that a check asks about.
  fileprivate mutating func add(_ other: Outcome, cause: String?) {
    for var finding in other.findings {
      let earlier = findings.first { $0.workload == finding.workload }
      if earlier?.isAsBad(as: finding) == true { continue }
      let isNews = earlier.map { finding.isWorse(than: $0) || !finding.isAsBad(as: $0) } ?? true
      if isNews, let cause { finding.cause.append(cause) }
      findings.removeAll { $0.workload == finding.workload && finding.isAsBad(as: $0) }
      findings.append(finding)
    }
    findings.sortWorstFirst()
  }
}

extension Impact {
  fileprivate func isAsBad(as other: Impact) -> Bool {
    let failsOnItsOwn = other.severity == .unknown || other.severity == .blocksDrain
    let isAsSevere = failsOnItsOwn ? severity == other.severity : severity >= other.severity
    return isAsSevere && outage >= other.outage && (isLasting || !other.isLasting)
      && (accepted == nil || other.accepted != nil)
  }
}
