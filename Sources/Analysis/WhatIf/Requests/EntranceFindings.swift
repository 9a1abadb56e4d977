import Basics
import Explain
import Inspection
import KubeAPI

// What a trial has found about Services and routes.
extension Trial {
  /// The worst outage of the ports that a workload serves.
  func outage(inFrontOf index: Int) -> RequestWatch.Outage? {
    baseline.workloads[index].services.flatMap(requests.outages)
      .filter { $0.part.isServed(by: index) }.worst
  }

  /// A Service or a route gets a finding for the longest outage that no other finding tells. One that
  /// nobody has accepted comes first.
  func finding(ofEntrance place: Int, beside others: [Impact]) -> Impact? {
    let entrance = baseline.entrances[place]
    let all = requests.outages(of: place).sorted {
      $0.streak.holds == $1.streak.holds ? $0.streak.longest > $1.streak.longest : $0.streak.holds
    }
    let open = all.filter { acceptance(of: $0, at: entrance) == nil }
    let untold = (open + all).first { !isTold($0, of: entrance, by: others) }
    guard let outage = untold else { return nil }
    let members = outage.part.sources.flatMap(\.servers).map { baseline.workloads[$0] }
    let streak = outage.streak
    let port = outage.answer?.port.map { " at port \($0)" } ?? ""
    let location = entrance.location?.words ?? ""
    var finding = Impact(
      workload: WorkloadName(entrance.reference), severity: outage.severity,
      effect: (outage.isTotal ? "answers no request" : "fails some requests") + location + port
        + (streak.holds ? ", " : " ") + streak.words,
      down: outage.isTotal ? streak.longest : .zero, outage: streak.longest,
      isLasting: streak.holds, recovers: !streak.holds,
      accepted: acceptance(of: outage, at: entrance))
    guard !members.contains(where: \.isOperated) else {
      finding.severity = .unknown
      finding.outage = .zero
      finding.isLasting = false
      finding.effect = "unknown; its requests fail until an operator acts"
      return finding
    }
    finding.cause = cause(of: outage, at: entrance)
    return finding
  }

  private func acceptance(of outage: RequestWatch.Outage, at entrance: Entrance) -> String? {
    if let own = entrance.object.metadata.annotations.acceptance(of: failure.kind) { return own }
    // A proxy may fail for one path only, which the requests to its Service do not show.
    let failed = entrance.isIndirect ? [] : outage.part.sources.filter(requests.mayHaveFailed)
    let sources = failed.isEmpty ? outage.part.sources : failed
    return sources.acceptance(of: failure.kind, among: baseline.workloads) { index in
      entrance.isIndirect || watched.contains { $0.index == index }
    }
  }

  /// A finding tells nothing about an outage if it alone is accepted, or if `--only` could drop it.
  private func isTold(_ outage: RequestWatch.Outage, of entrance: Entrance, by others: [Impact])
    -> Bool
  {
    let sources = outage.part.sources
    let behind =
      sources.flatMap(\.servers).map { baseline.workloads[$0].name }
      + sources.map { WorkloadName(ObjectReference(.service, $0.service)) }
    let isAccepted = acceptance(of: outage, at: entrance) != nil
    return others.contains { other in
      guard behind.contains(other.workload), isAccepted || other.accepted == nil,
        other.workload.namespace == entrance.object.key.namespace
      else { return false }
      let isAsBad =
        other.severity >= outage.severity && (other.isLasting || !outage.streak.holds)
        && other.outage + RequestWatch.routingDelay >= outage.streak.longest
      return isAsBad || other.severity == .unknown && !entrance.isService
    }
  }

  private func cause(of outage: RequestWatch.Outage, at entrance: Entrance) -> [String] {
    var lines = outage.answer.map { ["Requests fail because \($0.reason)."] } ?? []
    let pods = entrance.members.flatMap { baseline.workloads[$0].replicas }.map(\.pod)
    if let service = entrance.object.service, case let selected = pods.filter(service.selects),
      !selected.isEmpty, selected.count < pods.count
    {
      lines.append("It selects only \(selected.map(\.key.name).listed(limit: 3)).")
    }
    if entrance.object.service?.spec.publishNotReadyAddresses == true, outage.streak.holds {
      lines.append(
        "With publishNotReadyAddresses, its pods stay endpoints when they are not ready.")
    }
    let hasProbe = pods.flatMap(\.spec.containers).contains { $0.readinessProbe != nil }
    if outage.answer?.failure == .refused, !pods.isEmpty, !hasProbe {
      lines.append("Its pods have no readiness probe.")
    }
    let short = watched.first { entrance.members.contains($0.index) && $0.missing > 0 }
    if outage.streak.holds, let answer = short.flatMap(obstacle) { lines.append(answer.summary) }
    return lines
  }
}

extension RequestWatch.Outage {
  var severity: Severity {
    guard isTotal else { return .partlyDown }
    return streak.holds ? .staysDown : .down
  }
}
