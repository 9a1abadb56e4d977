import ContainerModel
import Inspection
import KubeAPI

/// A Service, an Ingress or an HTTPRoute that answered before any failure.
struct Entrance: Sendable {
  /// One of its ports or routes.
  struct Part: Sendable {
    /// As in `Answer.part`.
    let position: Int
    /// The percentage of good answers below which requests count as lost. It is less than 100 if
    /// some failed from the start, or if its clients expect addresses that do not answer.
    let expectedPercent: Int
    let sources: [Source]
  }

  /// A port of a Service from which a part gets its answers. A Service is its own source.
  struct Source: Sendable {
    let service: ObjectKey
    /// As in `Answer.part`. Nil if there is no such Service or port.
    let position: Int?
    /// The workloads that serve this port, as positions in the baseline.
    var servers: [Int] = []
    /// Those of the Service, and of the Services or Jobs that it stands for.
    var annotations: [StringMap] = []
  }

  let object: APIObject
  let parts: [Part]
  /// The workloads behind it, as positions in the baseline.
  let members: [Int]
  /// Whether its answers also depend on other pods than its members', as a proxy's do.
  let isIndirect: Bool
  /// The Jobs that it serves, if no other workload is behind it.
  let jobs: [ObjectKey]
  /// What is asked of a Service's proxies. Nil for its front page, and for a route.
  var location: ProxiedLocation?

  var reference: ObjectReference { object.reference }
  var isService: Bool { object.kind == .service }

  func isServed(by workload: Int) -> Bool {
    parts.contains { $0.isServed(by: workload) }
  }
}

extension Entrance.Part {
  /// Stands for a workload without a Service.
  static let whole: Entrance.Part = Entrance.Part(position: 0, expectedPercent: 100, sources: [])

  func isServed(by workload: Int) -> Bool { sources.contains { $0.servers.contains(workload) } }
}

extension [Entrance.Source] {
  /// A reason to accept their failure. Each source needs one: its own, or one from each workload
  /// that is to blame. If no workload is known to be, all that serve the port are.
  func acceptance(
    of kind: String, among workloads: [Baseline.Workload], isToBlame: (Int) -> Bool
  ) -> String? {
    let reasons = flatMap { source -> [String?] in
      if let own = source.annotations.acceptance(of: kind) { return [own] }
      guard !source.servers.isEmpty else { return [nil] }
      let blamed = source.servers.filter(isToBlame)
      return (blamed.isEmpty ? source.servers : blamed).map {
        workloads[$0].annotations.acceptance(of: kind)
      }
    }
    return reasons.contains(nil) ? nil : reasons.first ?? nil
  }
}

/// A Service or a route to which no requests are sent, and which passes all the same.
struct Exempt: Sendable, Equatable {
  enum Reason: String, Sendable, CaseIterable {
    case external = "external"
    case scaledToZero = "scaled to zero"
    case job = "for a Job that is not running"
  }

  let name: WorkloadName
  let reason: Reason
}

extension ProxiedLocation {
  /// ` for the location /api/ of shop.example`
  var words: String { " for the location " + name + (host.map { " of " + $0 } ?? "") }
}
