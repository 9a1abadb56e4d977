import Basics
import ControllerRuntime
import KubeAPI

/// One pass over an autoscaler: what it has found so far, and the status that it will write.
struct AutoscalerSync: Sendable {
  let autoscaler: HorizontalPodAutoscaler
  private let startedAt: Timestamp
  var status: JSONObject
  private var conditions: [Condition]
  var target: ObjectReference?
  var selector: LabelSelector = LabelSelector()
  var current: Int = 0
  var desired: Int = 0
  /// The reason in the SuccessfulRescale event.
  var reason: String = ""
  /// The metric that asks for the most replicas, and how many.
  private(set) var proposal: ReplicaCalculator.Proposal?
  /// What keeps `desired` from the proposal.
  private var window: Basis.Scaling.Window?
  private var rateLimit: Int?
  private(set) var outcome: ReconcileOutcome = .done

  init(_ autoscaler: HorizontalPodAutoscaler, now: Timestamp) {
    self.autoscaler = autoscaler
    startedAt = now.truncatedToSeconds
    status = autoscaler.status.objectValue ?? JSONObject()
    conditions = autoscaler.conditions
  }

  mutating func set(_ type: String, _ isTrue: Bool, _ reason: String, _ message: String) {
    conditions.set(
      Condition(type: type, status: isTrue ? "True" : "False", reason: reason, message: message),
      now: startedAt)
  }

  func warn(_ reason: String, _ message: String, _ context: inout ControllerContext) {
    context.event(autoscaler.object, type: "Warning", reason: reason, message: message)
  }

  /// Sets a condition to False, and adds a trace record if its message changed.
  mutating func fail(
    _ type: String, _ reason: String, _ cause: String, prefix: String = "",
    _ context: inout ControllerContext
  ) {
    set(type, false, reason, prefix + cause)
    outcome = .waiting(.cannotScale(reason: reason, message: prefix + cause))
    guard autoscaler.conditions[type]?.message != prefix + cause else { return }
    context.decide(autoscaler.reference, .failsToScale(autoscaler.targetName, error: cause))
  }

  func writeStatus(_ context: inout ControllerContext) {
    let updated: APIObject = autoscaler.object.withFields {
      $0["status"] = .object(status)
      $0[path: "status.conditions"] = conditions.json
    }
    if updated !== autoscaler.object { context.call(.update(object: updated, .status)) }
  }

  /// Sets `proposal` from the metrics, if possible. A failed metric prevents scaling down.
  mutating func read(_ calculator: ReplicaCalculator, _ context: inout ControllerContext) {
    var readings: [JSONValue] = []
    var failures: [(metric: AutoscalingMetric, message: String)] = []
    for metric in autoscaler.metrics {
      do throws(ReplicaCalculator.Failure) {
        let candidate = try calculator.propose(for: metric)
        readings.append(candidate.metric.status)
        guard candidate.replicas > proposal?.replicas ?? -1 else { continue }
        proposal = candidate
      } catch {
        readings.append(.object(JSONObject()))
        failures.append((metric, error.message))
        warn("FailedGet\(metric.type)Metric", error.message, &context)
      }
    }
    status["currentMetrics"] = .array(readings)
    if let (metric, message) = failures.first, proposal?.replicas ?? 0 < current {
      proposal = nil
      fail(
        "ScalingActive", "FailedGet\(metric.type)Metric", message,
        prefix: "the HPA was unable to compute the replica count: ", &context)
      let subject: String = (metric.isResource ? metric.name + " " : "") + metric.sourceField
      warn(
        "FailedComputeMetricsReplicas",
        "invalid metrics (\(failures.count) invalid out of \(readings.count)), first error is: "
          + "failed to get \(subject) metric value: \(message)", &context)
    }
    guard let replicas = proposal?.replicas, let metric = proposal?.metric else { return }
    let scope: String = metric.type == "Resource" ? "resource" : "container resource"
    let source: String =
      metric.utilization == nil
      ? "\(metric.name) resource" : "\(metric.name) \(scope) utilization (percentage of request)"
    set(
      "ScalingActive", true, "ValidMetricFound",
      "the HPA was able to successfully calculate a replica count from " + source)
    if replicas > current { reason = source + " above target" }
    if replicas < current { reason = "All metrics below target" }
  }

  /// Sets `desired`: the recommendation after the stabilization windows, rate limits and bounds.
  mutating func normalize(_ wanted: Int, _ history: inout ScalingHistory, now: Tick) {
    let stable: Int = history.stabilize(wanted, current: current, autoscaler, now: now)
    if stable == wanted {
      set("AbleToScale", true, "ReadyForNewScale", "recommended size matches current size")
    } else {
      let stem: String = stable > wanted ? "high" : "low"
      set(
        "AbleToScale", true, stable > wanted ? "ScaleDownStabilized" : "ScaleUpStabilized",
        "recent recommendations were \(stem)er than current one, applying the \(stem)est recent "
          + "recommendation")
    }
    let isUp: Bool = stable > current
    let bounded: Int = autoscaler.clamped(stable)
    let limit: Int = history.rateLimit(isUp: isUp, current: current, autoscaler, now: now)
    desired = isUp ? min(bounded, limit) : max(bounded, limit)
    let count: String = "the desired replica count is"
    if stable != wanted {
      window = Basis.Scaling.Window(pods: stable, length: autoscaler.window(isUp: stable < wanted))
    }
    if desired != bounded {
      rateLimit = limit
      set(
        "ScalingLimited", true, isUp ? "ScaleUpLimit" : "ScaleDownLimit",
        "\(count) \(isUp ? "increasing" : "decreasing") faster than the maximum scale rate")
    } else if desired != stable {
      set(
        "ScalingLimited", true, isUp ? "TooManyReplicas" : "TooFewReplicas",
        "\(count) \(isUp ? "more than the maximum" : "less than the minimum") replica count")
    } else {
      set(
        "ScalingLimited", false, "DesiredWithinRange",
        "the desired count is within the acceptable range")
    }
    if let held = history.held {
      outcome = .waiting(.stabilizing(current: current, wanted: held.replicas))
    } else if let limit = conditions["ScalingLimited"], limit.status == "True" {
      outcome = .waiting(.scalingLimited(reason: limit.reason, message: limit.message))
    }
  }

  var figures: Basis.Scaling {
    var scaling = Basis.Scaling(
      current: current, minimum: Int(autoscaler.minReplicas), maximum: Int(autoscaler.maxReplicas))
    scaling.reading = proposal.map {
      Basis.Scaling.Reading(
        $0.metric.name, usage: $0.metric.currentValue, target: $0.metric.targetValue,
        measuredPods: $0.measuredPods, assumedPods: $0.assumedPods, tolerance: $0.tolerance,
        neededPods: $0.replicas)
    }
    scaling.window = window
    scaling.rateLimit = rateLimit
    return scaling
  }

  var basis: Basis {
    var inputs: [Basis.Input] = [Basis.Input("replicas", .count(current), .server)]
    var rejected: [Basis.Alternative] = []
    if let replicas = proposal?.replicas, let metric = proposal?.metric {
      inputs.append(Basis.Input("average \(metric.name)", metric.currentValue, .server))
      if replicas != desired {
        let limiter: String = conditions.isTrue("ScalingLimited") ? "ScalingLimited" : "AbleToScale"
        rejected.append(
          Basis.Alternative(counted(replicas, "replica"), conditions[limiter]?.message ?? ""))
      }
    }
    return Basis(
      "replicas * usage / target, rounded up", inputs: inputs,
      parameters: [
        Basis.Parameter("minReplicas", .count(Int(autoscaler.minReplicas)), isDefault: false),
        Basis.Parameter("maxReplicas", .count(Int(autoscaler.maxReplicas)), isDefault: false),
      ], alternatives: rejected)
  }
}

extension AutoscalingMetric {
  fileprivate var currentValue: Basis.Value { value(in: current) }
  fileprivate var targetValue: Basis.Value { value(in: target) }

  private func value(in values: JSONValue) -> Basis.Value {
    let unknown = Basis.Value.text("<unknown>")
    guard utilization == nil else {
      return values["averageUtilization"].map { .percent(Int(Int32(json: $0))) } ?? unknown
    }
    let amount = values["averageValue"] ?? values["value"]
    return amount.map { .quantity(Quantity(json: $0)) } ?? unknown
  }
}
