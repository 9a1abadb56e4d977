import Basics
import KubeAPI
import KubeProxy

/// Requests that the user sends to a Service or a workload. Each takes a millisecond of CPU time,
/// so 100 per second keep 100 millicores busy. The ready pods share them evenly.
public struct Load: Sendable, Equatable {
  public static let rates: ClosedRange<Int> = 0...1_000_000

  public let target: ObjectReference
  /// Requests per second.
  public let rate: Int

  public init(_ target: ObjectReference, rate: Int) {
    self.target = target
    self.rate = min(max(rate, Self.rates.lowerBound), Self.rates.upperBound)
  }

  /// Reads `SERVICE`, `KIND/NAME` or `KIND/NAMESPACE/NAME`.
  public static func target(_ text: String) throws(FaultProblem) -> ObjectReference {
    let parts: [String] = text.split(separator: "/").map(String.init)
    guard (1...3).contains(parts.count), let name: String = parts.last,
      let kind: ResourceKind = parts.count == 1
        ? .service : ResourceKind(commandLineName: parts[0]),
      kind == .service || kind.definition.subresources.contains(.scale)
    else {
      throw FaultProblem(
        message: "expected a Service or workload such as web, deployment/web or service/shop/web")
    }
    return ObjectReference(
      kind, ObjectKey(namespace: parts.count == 3 ? parts[1] : "default", name: name))
  }
}

extension World {
  /// Whether there is a load, or an autoscaler that would react to one.
  package var usesLoad: Bool { !loads.isEmpty || activatedKinds.contains(.horizontalPodAutoscaler) }

  public func load(on target: ObjectReference) -> Int {
    loads.first { $0.target == target }?.rate ?? 0
  }

  mutating func setLoad(_ new: Load) throws(FaultProblem) {
    let target: ObjectReference = new.target
    guard object(target.kind, target.key) != nil || load(on: target) > 0 else {
      throw FaultProblem(message: "there is no \(target.kind.singular) \(target.key.text)")
    }
    _ = record(Note(.input, target, .loadChanged(rate: new.rate)), by: nil, cause: .none)
    loads.removeAll { $0.target == target }
    if new.rate > 0 { loads.append(new) }
  }

  /// The millicores that the loads cost a pod.
  public func cpuLoad(on pod: ObjectKey) -> Int64 {
    loads.reduce(0) { sum, load in
      guard load.target.key.namespace == pod.namespace,
        let count: Int = podCount(serving: load.target, including: pod)
      else { return sum }
      return sum + Int64(load.rate / max(count, 1))
    }
  }

  /// How many pods share the target's requests; nil if this pod is not one of them.
  private func podCount(serving target: ObjectReference, including key: ObjectKey) -> Int? {
    guard let owner: APIObject = object(target.kind, target.key) else { return nil }
    if let service: Service = owner.service {
      let endpoints: [Backend] = backends(
        of: service.key, portName: service.spec.ports.first?.name ?? "")
      return endpoints.contains { $0.target == key } ? endpoints.count : nil
    }
    let scale: ScaleTarget = ScaleTarget(owner)
    guard let pod: Pod = object(.pod, key)?.pod, pod.isReady,
      pod.metadata.deletionTimestamp == nil, scale.selector?.matches(pod.metadata.labels) == true
    else { return nil }
    return Int(scale.readyReplicas)
  }
}
