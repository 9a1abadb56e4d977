import Basics
import ControllerRuntime
import KubeAPI

/// Works out how many replicas would bring one metric to its target.
struct ReplicaCalculator {
  struct Failure: Error {
    let message: String
  }

  struct Proposal: Sendable {
    let replicas: Int
    /// With its reading.
    let metric: AutoscalingMetric
    /// The pods whose average that is.
    let measuredPods: Int
    let assumedPods: Int
    let tolerance: Double
  }

  /// A pod's usage and its request, in thousandths of the resource's unit.
  private typealias Sample = (usage: Double, request: Double)

  /// A pod's CPU usage counts only once a whole metrics window has passed since it became ready.
  private static let metricsWindow: Span = .seconds(15)
  private static let cpuInitializationPeriod: Span = .seconds(300)
  private static let initialReadinessDelay: Span = .seconds(30)

  let autoscaler: HorizontalPodAutoscaler
  let currentReplicas: Int
  let pods: [Pod]
  /// The answer of the metrics API.
  let podMetrics: APIResponse
  let now: Timestamp

  func propose(for metric: AutoscalingMetric) throws(Failure) -> Proposal {
    guard metric.isResource else { throw unserved(metric) }
    let (ready, unready, missing): ([Sample], [Sample], [Sample]) = try samples(of: metric)
    let amount: Quantity = metric.target.field("averageValue")
    let isUtilization: Bool = metric.utilization != nil
    let target: Double = metric.utilization.map { Double($0) } ?? Double(amount.milliValue)
    let value: Double = Self.average(ready, asPercentage: isUtilization)
    let reading: AutoscalingMetric = Self.reading(of: metric, ready)
    // Pods without a usable reading are assumed to use whatever makes the change smaller.
    var all: [Sample] = ready
    if value > target { all += unready + missing }
    if value < target {
      all += missing.map {
        (isUtilization ? $0.request * max(100, target) / 100 : target, $0.request)
      }
    }
    let ratio: Double = Self.average(all, asPercentage: isUtilization) / max(target, 1)
    let replicas: Int = Int(min((ratio * Double(all.count)).rounded(.up), Double(Int32.max)))
    let isTolerated: Bool = ratio >= 1 - tolerance("scaleDown") && ratio <= 1 + tolerance("scaleUp")
    let isReversed: Bool =
      all.count > ready.count
      && ((value > target) != (ratio > 1) || (ratio > 1) != (replicas > currentReplicas))
    return Proposal(
      replicas: isTolerated || isReversed ? currentReplicas : replicas, metric: reading,
      measuredPods: ready.count, assumedPods: all.count - ready.count,
      tolerance: tolerance(ratio > 1 ? "scaleUp" : "scaleDown"))
  }

  private func tolerance(_ direction: String) -> Double {
    let given: Quantity? = autoscaler.spec.field("behavior", direction, "tolerance")
    return given.map { Double($0.milliValue) / 1_000 } ?? 0.1
  }

  private static func average(_ samples: [Sample], asPercentage: Bool) -> Double {
    let usage: Double = samples.reduce(0) { $0 + $1.usage }
    let requests: Double = samples.reduce(0) { $0 + $1.request }
    let average: Double =
      asPercentage ? usage * 100 / max(requests, 1) : usage / Double(samples.count)
    return min(average.rounded(.down), 1e18)
  }

  private static func reading(of metric: AutoscalingMetric, _ samples: [Sample])
    -> AutoscalingMetric
  {
    let milli: Int64 = Int64(average(samples, asPercentage: false))
    let percentage: Int32? = metric.utilization.map { _ in
      Int32(clamping: Int64(average(samples, asPercentage: true)))
    }
    let amount: Quantity =
      metric.name == "memory"
      ? Quantity(milli / 1_000, format: .binarySI) : Quantity(milliValue: milli)
    let source: JSONValue = .fields([
      "container": metric.source["container"], "name": metric.name,
      "current": JSONValue.fields(["averageUtilization": percentage, "averageValue": amount]),
    ])
    return AutoscalingMetric(
      metric.spec, status: .fields([metric.sourceField: source, "type": metric.type]))
  }

  /// The ready pods, those that are still starting, and those without metrics.
  private func samples(of metric: AutoscalingMetric) throws(Failure) -> (
    [Sample], [Sample], [Sample]
  ) {
    let usage: LookupTable<String, Double> = try usage(of: metric)
    var (ready, unready, missing): ([Sample], [Sample], [Sample]) = ([], [], [])
    for pod in pods where pod.metadata.deletionTimestamp == nil && pod.status.phase != .failed {
      let request: Double = metric.utilization == nil ? 0 : try request(of: pod, metric)
      let used: Double? = usage[pod.metadata.name]
      if pod.status.phase == .pending || used != nil && metric.name == "cpu" && isStarting(pod) {
        unready.append((0, request))
      } else if let used {
        ready.append((used, request))
      } else {
        missing.append((0, request))
      }
    }
    guard !ready.isEmpty else {
      throw failure(metric, "did not receive metrics for targeted pods (pods might be unready)")
    }
    return (ready, unready, missing)
  }

  private func isStarting(_ pod: Pod) -> Bool {
    guard let started: Timestamp = pod.status.startTime,
      let changed: Timestamp = pod.status.conditions["Ready"]?.lastTransitionTime
    else { return true }
    if now < started + Self.cpuInitializationPeriod {
      return !pod.isReady || now < changed + Self.metricsWindow
    }
    return !pod.isReady && changed < started + Self.initialReadinessDelay
  }

  private func usage(of metric: AutoscalingMetric) throws(Failure) -> LookupTable<String, Double> {
    guard case .list(let objects, _, _) = podMetrics, !objects.isEmpty else {
      let cause: String =
        podMetrics.refusal.map {
          "unable to fetch metrics from resource metrics API: " + $0.message
        }
        ?? "no metrics returned from resource metrics API"
      throw failure(metric, "unable to get metrics for resource \(metric.name): \(cause)")
    }
    let only: String? = metric.source.field("container")
    var table: LookupTable<String, Double> = LookupTable()
    for object in objects where ["cpu", "memory"].contains(metric.name) {
      let containers: [ContainerUsage] = object.containerUsage.filter { $0.name == only ?? $0.name }
      guard !containers.isEmpty else { continue }
      let total: ResourceUsage = containers.total
      table[object.key.name] = Double(
        metric.name == "cpu" ? total.cpuMilli : total.memoryBytes * 1_000)
    }
    return table
  }

  private func request(of pod: Pod, _ metric: AutoscalingMetric) throws(Failure) -> Double {
    let only: String? = metric.source.field("container")
    if only == nil, let whole: JSONValue = pod.spec.carried["resources"]?["requests"]?[metric.name]
    {
      return Double(Quantity(json: whole).milliValue)
    }
    var sum: Double = 0
    for container in pod.spec.containers + pod.spec.initContainers.filter(\.isSidecar)
    where only == nil || container.name == only {
      guard let request: Quantity = container.resources.requests[metric.name] else {
        throw failure(
          metric,
          "missing request for \(metric.name) in container \(container.name) of Pod \(pod.key.name)"
        )
      }
      sum += Double(request.milliValue)
    }
    return sum
  }

  private func failure(_ metric: AutoscalingMetric, _ cause: String) -> Failure {
    let measure: String = metric.utilization == nil ? "usage" : "utilization"
    return Failure(message: "failed to get \(metric.name) \(measure): \(cause)")
  }

  /// The error that a real cluster without a metrics adapter returns.
  private func unserved(_ metric: AutoscalingMetric) -> Failure {
    let api: String = metric.type == "External" ? "external" : "custom"
    return Failure(
      message: "unable to get metric \(metric.name): unable to fetch metrics from \(api) metrics "
        + "API: no \(api) metrics API (\(api).metrics.k8s.io) registered")
  }
}
