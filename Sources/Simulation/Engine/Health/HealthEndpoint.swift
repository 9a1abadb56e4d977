import Basics
import KubeAPI

/// One of the named checks behind a health endpoint.
struct HealthCheck {
  let name: String
  /// Nil if it passes.
  var error: String?
  /// How long it takes to fail.
  var delay: Span = .zero

  init(_ name: String, error: String? = nil, after delay: Span = .zero) {
    self.name = name
    self.error = error
    self.delay = error == nil ? .zero : delay
  }
}

/// The HTTP response of a health endpoint, and how long it takes.
struct HealthReply {
  var status: Int = 200
  var body: String
  var delay: Span = .zero

  static let notFound: HealthReply = HealthReply(status: 404, body: "404 page not found\n")

  var isHealthy: Bool { status == 200 }
}

/// A request for `/livez`, `/readyz` or `/healthz`, or for a single check under one of them.
struct HealthEndpoint {
  private let url: RequestURL
  private let checks: [HealthCheck]
  private let excluded: [String]

  /// Nil if the URL names none of the checks.
  init?(_ url: RequestURL, checks all: [HealthCheck]) {
    let single = url.segments.dropFirst().joined(separator: "/")
    self.url = url
    checks = single.isEmpty ? all : all.filter { $0.name == single }
    excluded = single.isEmpty ? url.all("exclude") : []
    if checks.isEmpty { return nil }
  }

  private var isVerbose: Bool { !url.all("verbose").isEmpty }
  private var included: [HealthCheck] { checks.filter { !excluded.contains($0.name) } }
  private var passes: Bool { included.allSatisfy { $0.error == nil } }
  /// The checks run one after the other.
  private var delay: Span { included.reduce(Span.zero) { $0 + $1.delay } }

  /// As k8s.io/apiserver answers. It gives a reason only for a single check.
  var kubernetesReply: HealthReply {
    if url.segments.count > 1 {
      guard let error = checks[0].error else { return HealthReply(body: "ok") }
      return HealthReply(status: 500, body: "internal server error: \(error)\n", delay: delay)
    }
    if passes, !isVerbose { return HealthReply(body: "ok") }
    var report = ""
    for check in checks {
      if excluded.contains(check.name) {
        report += "[+]\(check.name) excluded: ok\n"
      } else if check.error == nil {
        report += "[+]\(check.name) ok\n"
      } else {
        report += "[-]\(check.name) failed: reason withheld\n"
      }
    }
    let unknown = excluded.filter { name in !checks.contains { $0.name == name } }
    if !unknown.isEmpty {
      let names = Set(unknown).sorted().map(\.goQuoted).joined(separator: ",")
      report += "warn: some health checks cannot be excluded: no matches for \(names)\n"
    }
    report += "\(url.segments[0]) check \(passes ? "passed" : "failed")\n"
    return HealthReply(status: passes ? 200 : 500, body: report, delay: delay)
  }

  /// As etcd's `etcdhttp` answers.
  var etcdReply: HealthReply {
    var report = ""
    for check in included {
      report += check.error.map { "[-]\(check.name) failed: \($0)\n" } ?? "[+]\(check.name) ok\n"
    }
    guard passes else { return HealthReply(status: 503, body: report + "\n", delay: delay) }
    return HealthReply(body: isVerbose ? report + "ok\n" : "ok\n")
  }
}
